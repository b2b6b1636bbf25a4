package sync

import (
	raftlabRuntime "runtime"
	raftlabUnsafe "unsafe"
)

// The patch renames Go's own methods, and these take their names. Each is a single call, so that Go copies
// it into its caller. The runtime then knows the caller without walking the stack.

func (m *Mutex) Lock() { raftlabRuntime.RaftLabLock(raftlabUnsafe.Pointer(m), raftlabLock) }

func (m *Mutex) Unlock() { raftlabRuntime.RaftLabUnlock(raftlabUnsafe.Pointer(m), raftlabUnlock) }

func (rw *RWMutex) Lock() { raftlabRuntime.RaftLabLock(raftlabUnsafe.Pointer(rw), raftlabWriteLock) }

func (rw *RWMutex) Unlock() {
	raftlabRuntime.RaftLabUnlock(raftlabUnsafe.Pointer(rw), raftlabWriteUnlock)
}

func (rw *RWMutex) RLock() { raftlabRuntime.RaftLabLock(raftlabUnsafe.Pointer(rw), raftlabReadLock) }

func raftlabLock(m raftlabUnsafe.Pointer) { (*Mutex)(m).raftlabLock() }

func raftlabUnlock(m raftlabUnsafe.Pointer) { (*Mutex)(m).raftlabUnlock() }

func raftlabWriteLock(rw raftlabUnsafe.Pointer) { (*RWMutex)(rw).raftlabLock() }

func raftlabWriteUnlock(rw raftlabUnsafe.Pointer) { (*RWMutex)(rw).raftlabUnlock() }

func raftlabReadLock(rw raftlabUnsafe.Pointer) { (*RWMutex)(rw).raftlabRLock() }
