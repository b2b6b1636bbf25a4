package labrpc

// Before each record, says how far the student's code has come. Its size does not depend on how many
// statements run: there is at most one position for each other record, and one for each site.

import (
	"encoding/binary"
	"runtime"
)

var (
	raftlabHaveRun raftlabSites
	// The sites that have run for the first time since the last position.
	raftlabFirstRuns []int
	// The position that was recorded last.
	raftlabToldStatements, raftlabToldStep int
	// The step that has made each call that the network has not recorded yet, and that of the next one.
	raftlabSteps      = map[chan replyMsg]int{}
	raftlabStepOfCall int
	// Since 2026 the tester makes each call anew for the server. These are the steps of those on their way to it.
	raftlabStepsOnWay = map[raftlabWay][]int{}
)

type raftlabWay struct {
	end    interface{}
	method string
}

// Is called at the beginning of the lab's Call.
func raftlabBeforeWay(end interface{}, method string) {
	if raftlabHasInsight && runtime.RaftLabProcess() != 0 {
		runtime.RaftLabAside(func() {
			raftlabRecordAct("sent")
			way := raftlabWay{end, method}
			raftlabStepsOnWay[way] = append(raftlabStepsOnWay[way], raftlabOwnStep())
		})
	}
}

// Wraps the making of a request's channel. The network records a call in a goroutine of its own.
func raftlabMadeInStep(replies chan replyMsg) chan replyMsg {
	if raftlabHasInsight {
		runtime.RaftLabAside(func() {
			raftlabRecordAct("sent")
			if step := raftlabOwnStep(); step != 0 {
				raftlabSteps[replies] = step
			}
		})
	}
	return replies
}

// Is called at the beginning of the recorder's raftlabCall.
func raftlabBeforeCall(request reqMsg) {
	if raftlabHasInsight {
		runtime.RaftLabAside(func() {
			raftlabStepOfCall = raftlabSteps[request.replyCh]
			delete(raftlabSteps, request.replyCh)
			way := raftlabWay{request.endname, request.svcMeth}
			if steps := raftlabStepsOnWay[way]; len(steps) > 0 {
				raftlabStepOfCall, raftlabStepsOnWay[way] = steps[0], steps[1:]
			}
			// The debugger steps back from the handler to this step.
			runtime.RaftLabSetMark(raftlabStepOfCall)
		})
	}
}

// Is called at the beginning of the recorder's raftlabHandle.
func raftlabBeforeHandle(request reqMsg) {
	if raftlabDebugger != nil {
		runtime.RaftLabAside(func() { raftlabDebugger.arrives(raftlab.calls[request.replyCh]) })
	}
}

// Is called at the beginning of the recorder's raftlabBegin.
func raftlabBeforeRecord(kind byte) {
	if !raftlabHasInsight {
		return
	}
	runtime.RaftLabAside(func() {
		if kind == 'S' {
			raftlabRecordAct("saved")
		}
		switch kind {
		case 'C':
			raftlabRecordPosition(raftlabStepOfCall)
		case 'R', 'S', 'v':
			// A reply, a save, or a call of the service. The others are the work of the tester or the network.
			raftlabRecordPosition(raftlabOwnStep())
		default:
			raftlabRecordPosition(0)
		}
	})
}

// The step that the caller is in or has just ended; 0 if it is not known.
func raftlabOwnStep() int {
	if routine := raftlabOwnRoutine(); routine != nil {
		return routine.step
	}
	if routine := raftlabRoutines[runtime.RaftLabGoroutine()]; routine != nil {
		return routine.step
	}
	return 0
}

// The step is that of the next record.
func raftlabRecordPosition(step int) {
	if raftlab.file == nil || raftlabStatements == raftlabToldStatements && step == raftlabToldStep {
		return
	}
	raftlabToldStatements, raftlabToldStep = raftlabStatements, step
	record := raftlabNewRecord('k').withInt(raftlabStatements).withInt(step).withInts(raftlabFirstRuns)
	raftlabFirstRuns = nil
	binary.LittleEndian.PutUint32(record, uint32(len(record)))
	raftlab.file.Write(record)
}
