//go:build race

package runtime

// The race detector checks only addresses in two ranges. While the recorder looks at the student's
// variables, both ranges are empty, so that the look is no data race. Locks still count: otherwise the
// recorder's own data would seem unprotected.

var (
	raftlabAreAccessesHidden            bool
	raftlabArenaStart, raftlabDataStart uintptr
)

func raftlabHideAccesses() {
	if raftlabAreAccessesHidden {
		return
	}
	raftlabAreAccessesHidden = true
	raftlabArenaStart, racearenastart = racearenastart, ^uintptr(0)
	raftlabDataStart, racedatastart = racedatastart, ^uintptr(0)
}

func raftlabShowAccesses() {
	if raftlabAreAccessesHidden {
		raftlabAreAccessesHidden = false
		racearenastart, racedatastart = raftlabArenaStart, raftlabDataStart
	}
}

//go:nosplit
func raftlabIsHidden(address uintptr) bool {
	return raftlabAreAccessesHidden && (raftlabArenaStart <= address && address < racearenaend ||
		raftlabDataStart <= address && address < racedataend)
}
