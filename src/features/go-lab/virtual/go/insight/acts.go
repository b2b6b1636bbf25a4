package labrpc

// Which statements send a request, save, or send on applyCh, and which node panics.

import "runtime"

var raftlabActs = raftlabQuota{what: "acts"}

// Records the statements in which the caller is. insight-records.ts has the same names for the acts.
func raftlabRecordAct(act string) {
	routine, life := raftlabRoutines[runtime.RaftLabGoroutine()], raftlabCallersLife()
	if routine == nil || life == nil || life.isOver || life.net != raftlab.net || !raftlabActs.isOpen() {
		return
	}
	record := raftlabNewRecord('a').withText(act).withInt(life.node)
	raftlabActs.write(record.withInt(routine.step).withInts(routine.sites()).withInt(routine.statement))
}

// Whether a panic runs the deferred probe. A call of recover would tell, too, but would end the panic.
func raftlabIsPanicking() bool {
	var callers [16]uintptr
	for _, address := range callers[:runtime.Callers(2, callers[:])] {
		if runtime.FuncForPC(address-1).Name() == "runtime.gopanic" {
			return true
		}
	}
	return false
}
