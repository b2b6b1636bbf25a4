package labrpc

// The probes that lines/probes.ts puts into the student's code. They count its statements, and know which
// statement each goroutine is in. Without insight, each of them only tests one flag.

import "runtime"

// What a statement may do before the next probe. lines/probes.ts has the same numbers.
const (
	raftlabOnlyReads = iota
	raftlabMayWrite
	raftlabMayWriteMap
	raftlabMayWait
	raftlabApplies
)

// A call of one of the student's functions, and the statement in which it is.
type raftlabFrame struct {
	// The place of the statement in the list of all probed ones; -1 before the first.
	site int
	does int
	// The value of raftlabStatements when it began.
	statement int
}

// A goroutine while it is in the student's code.
type raftlabRoutine struct {
	serial uint64
	frames []raftlabFrame
	// A step begins where a goroutine enters the student's code, and after each statement that may wait for
	// something other than a lock. This is the number of its first statement; 0 before that.
	step int
	// The step before this one, and the number of its newest statement.
	previousStep, statement int
	// The number of frames when it began a statement that may wait; 0 if it is in none.
	waitsAt  int
	handling *raftlabHandling
	// The tag with which it has entered the student's code.
	outerTag int
	// Only for the debugger: the site at which it began to work for its node, Go's own number for it, and its tag.
	entry, goID, tag int
}

const raftlabMaxFrames = 5

// The statement in which it is, and then those that have called its function.
func (routine *raftlabRoutine) sites() (sites []int) {
	for at := len(routine.frames) - 1; at >= 0 && len(sites) < raftlabMaxFrames; at-- {
		sites = append(sites, routine.frames[at].site)
	}
	return sites
}

// Is nil unless the program has the files of the folder debugging.
var raftlabDebugger interface {
	// A statement is counted, and runs next. Before is the statement that the same call has run last.
	begins(routine *raftlabRoutine, before raftlabFrame)
	returns(routine *raftlabRoutine, last raftlabFrame)
	mayHaveWritten(routine *raftlabRoutine)
	made(node interface{})
	arrives(call int)
}

var (
	// How many statements have begun, in all goroutines. A seed gives each statement the same number in each run.
	raftlabStatements int
	raftlabRoutines   = map[uint64]*raftlabRoutine{}
	// The one that has passed the last probe. It may have left the student's code since.
	raftlabLastRoutine = &raftlabRoutine{serial: ^uint64(0)}
)

// RaftLabCalled is called at the beginning of each function.
//
//go:norace
func RaftLabCalled() {
	if raftlabHasInsight {
		runtime.RaftLabAside(raftlabPushFrame)
	}
}

// RaftLabReturns is deferred in each function, so it is also called during a panic.
//
//go:norace
func RaftLabReturns() {
	if raftlabHasInsight {
		runtime.RaftLabAside(raftlabPopFrame)
	}
}

// RaftLabRuns is called before each statement.
//
//go:norace
func RaftLabRuns(site int, does int) {
	if raftlabHasInsight {
		raftlabRuns(site, does)
	}
}

// RaftLabWoke is called at the beginning of each round of a loop over a channel.
//
//go:norace
func RaftLabWoke() {
	if raftlabHasInsight {
		runtime.RaftLabAside(raftlabEndStep)
	}
}

func raftlabPushFrame() {
	routine := raftlabCatchUp()
	if len(routine.frames) == 0 {
		raftlabRoutines[routine.serial] = routine
		routine.step, routine.waitsAt, routine.outerTag = 0, 0, runtime.RaftLabNode()
	}
	routine.frames = append(routine.frames, raftlabFrame{site: -1})
}

func raftlabPopFrame() {
	routine := raftlabCatchUp()
	if len(routine.frames) == 1 && raftlabIsPanicking() {
		raftlabRecordAct("panicked")
		// Without a deferred Unlock, nothing else would record the last writes.
		if life := raftlabCallersLife(); life != nil && life.isReadable() {
			raftlabRecordChanges(life)
		}
	}
	last := routine.frames[len(routine.frames)-1]
	routine.frames = routine.frames[:len(routine.frames)-1]
	if raftlabDebugger != nil {
		raftlabDebugger.returns(routine, last)
	}
	if len(routine.frames) > 0 {
		return
	}
	delete(raftlabRoutines, routine.serial)
	if routine.handling != nil {
		routine.endHandling(last.site)
	}
	runtime.RaftLabSetNode(routine.outerTag)
	// After a panic, no later record could tell these.
	if len(raftlabFirstRuns) > 0 {
		raftlabRecordPosition(0)
	}
}

func raftlabRuns(site int, does int) {
	runtime.RaftLabAside(func() {
		routine := raftlabCatchUp()
		depth := len(routine.frames)
		raftlabStatements++
		if routine.step == 0 || depth <= routine.waitsAt {
			routine.previousStep, routine.step, routine.waitsAt = routine.step, raftlabStatements, 0
		}
		routine.statement = raftlabStatements
		if does == raftlabMayWait {
			routine.waitsAt = depth
		}
		before := routine.frames[depth-1]
		routine.frames[depth-1] = raftlabFrame{site, does, raftlabStatements}
		if raftlabHaveRun.add(site) {
			raftlabFirstRuns = append(raftlabFirstRuns, site)
		}
		if routine.handling != nil {
			routine.handling.note(site)
		}
		if does == raftlabApplies {
			raftlabRecordAct("applied")
		}
		if raftlabDebugger != nil {
			raftlabDebugger.begins(routine, before)
		}
	})
}

func raftlabEndStep() { raftlabCatchUp().step = 0 }

// Returns the routine of the caller, after it has noted what was written since the last probe.
func raftlabCatchUp() *raftlabRoutine {
	routine, does := raftlabLastRoutine, raftlabMayWait
	if serial := runtime.RaftLabGoroutine(); routine.serial != serial {
		if routine = raftlabRoutines[serial]; routine == nil {
			routine = &raftlabRoutine{serial: serial}
		}
		raftlabLastRoutine = routine
	} else if len(routine.frames) > 0 {
		does = routine.frames[len(routine.frames)-1].does
	}
	if does == raftlabOnlyReads {
		return routine
	}
	if raftlabDebugger != nil {
		raftlabDebugger.mayHaveWritten(routine)
	}
	// While a goroutine waits, any other one may write. We then name no line.
	writer := routine
	if does == raftlabMayWait {
		writer = nil
	}
	if life := raftlabCallersLife(); life != nil {
		raftlabNoteWrites(life.variables, writer, does != raftlabMayWrite)
	}
	if routine.handling != nil {
		raftlabNoteWrites(routine.handling.reply, writer, false)
	}
	return routine
}

// The routine of the caller, if no other one has passed a probe since it did; otherwise nil.
func raftlabOwnRoutine() *raftlabRoutine {
	if raftlabLastRoutine.serial != runtime.RaftLabGoroutine() {
		return nil
	}
	return raftlabLastRoutine
}

// A set of sites.
type raftlabSites []uint64

// Reports whether the site is new.
func (sites *raftlabSites) add(site int) bool {
	word, bit := site/64, uint64(1)<<uint(site%64)
	for len(*sites) <= word {
		*sites = append(*sites, 0)
	}
	isNew := (*sites)[word]&bit == 0
	(*sites)[word] |= bit
	return isNew
}
