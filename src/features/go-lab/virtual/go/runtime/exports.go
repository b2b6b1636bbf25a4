package runtime

// What the recorder's other Go files may call. They import "runtime", and build only with this patch.
// None of these functions lets another goroutine run, takes virtual time or changes the schedule.

// RaftLabSeed returns the seed of this run.
func RaftLabSeed() uint64 { return raftlabSeed }

// RaftLabRandom returns a random number from a stream that nothing else uses.
func RaftLabRandom() uint64 { return raftlabDraw(raftlabOfFaults) }

// RaftLabNanos returns the virtual time since the program began.
func RaftLabNanos() int64 { return faketime - raftlabStart }

// RaftLabGoroutine returns the number of the calling goroutine, which is the same in each run of a seed.
func RaftLabGoroutine() uint64 { return getg().raftlab.serial }

// RaftLabNode returns the tag of the calling goroutine, or 0. A new goroutine has the tag of its parent.
func RaftLabNode() int { return getg().raftlab.node }

// RaftLabSetNode tags the calling goroutine with the node for which it works.
func RaftLabSetNode(node int) { getg().raftlab.node = node }

// RaftLabProcess returns the pretended process of the calling goroutine, which is that of its parent.
// The test itself is process 0.
func RaftLabProcess() int { return getg().raftlab.process }

// RaftLabSetProcess moves the calling goroutine into a pretended process, whose number is below 2^20.
func RaftLabSetProcess(process int) { getg().raftlab.process = process }

// RaftLabKill ends a pretended process: its goroutines never run again, and keep the locks that they hold.
// If the caller is one of them, it runs until it next waits.
func RaftLabKill(process int) { raftlabKilled[process] = true }

// RaftLabMark returns a number that the calling goroutine keeps. A new goroutine has that of its parent.
func RaftLabMark() int { return getg().raftlab.mark }

// RaftLabSetMark changes that number.
func RaftLabSetMark(mark int) { getg().raftlab.mark = mark }

// RaftLabGoID returns Go's own number of the calling goroutine, by which a debugger knows it.
func RaftLabGoID() int { return int(getg().goid) }

// RaftLabDebugged lets a turn take any time. Only a loop that fills the memory is still ended.
func RaftLabDebugged() { raftlabIsDebugged = true }

// RaftLabOnUnlock sets a function that is called just before the lab's code unlocks a Mutex or an RWMutex
// (not at RUnlock). It gets the address of the lock, and the place of the call for FuncForPC(pc - 1).
// It runs as in RaftLabAside.
func RaftLabOnUnlock(hook func(lock uintptr, pc uintptr)) { raftlabUnlockHook = hook }

// RaftLabAside calls a function that only looks at the run. Whatever it calls, even gob or a String method
// of the student, has no points of switching, takes no time and uses up no chance. The race detector does
// not see what it reads and writes, but sees its locks. The function must not wait.
func RaftLabAside(look func()) {
	raftlabStepAside()
	defer raftlabStepBack()
	look()
}
