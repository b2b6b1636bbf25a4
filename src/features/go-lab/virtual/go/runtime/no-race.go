//go:build !race

package runtime

// Without the race detector there is nothing to hide.

func raftlabHideAccesses() {}

func raftlabShowAccesses() {}
