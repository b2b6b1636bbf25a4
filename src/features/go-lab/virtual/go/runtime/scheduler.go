package runtime

// There is one processor, and nothing interrupts a goroutine. Whenever Go looks for the next goroutine, we
// take all that can run out of its queues and choose one by the seed. That goroutine then has a turn: it
// runs until it waits, or until it yields at a point of switching.
//
// The goroutines of the runtime and the recorder's watchdog are bystanders. They run between two turns, and
// use up no time and no chance. So the run is the same whether they run often, seldom or never.
//
// Most of this file runs on the scheduler's own stack, where nothing may be allocated.

const (
	raftlabWorker = iota
	// Runs the function of a test.
	raftlabTester
	// Checks a history for linearizability, and may compute for long.
	raftlabChecker
	raftlabBystander
)

// What we know about a goroutine. It is a field of Go's own record.
type raftlabGoroutine struct {
	role int
	// Go's own numbers also count the bystanders.
	serial        uint64
	node, process int
	mark          int
	rank          uint64
	// How many calls of RaftLabAside it is in.
	asides int
	// When it began to wait for a lock of the lab; 0 if it does not wait for one.
	lockingSince int64
	// The points of switching that it has passed since it last waited for something other than a lock.
	rounds     int
	hasYielded bool
	// It does not run before this time.
	pausedUntil int64
}

type raftlabList struct {
	length int
	items  [1 << 20]guintptr
}

var (
	raftlabIsOn    bool
	raftlabSerials uint64
	raftlabTurns   uint64
	// The goroutine whose turn it is; 0 between two turns.
	raftlabCurrent guintptr

	raftlabReady      raftlabList
	raftlabPaused     raftlabList
	raftlabPauseEnd   int64 = maxWhen
	raftlabBystanders gQueue
	// The watchdog, while it sleeps.
	raftlabSleeper guintptr

	raftlabKilled [1 << 20]bool
)

func (list *raftlabList) add(gp *g) {
	if list.length == len(list.items) {
		raftlabEndCrowd()
	}
	list.items[list.length].set(gp)
	list.length++
}

func (list *raftlabList) remove(at int) *g {
	gp := list.items[at].ptr()
	list.length--
	list.items[at] = list.items[list.length]
	return gp
}

// Runs just before the function main.
func raftlabBegin() {
	raftlabModule = gogetenv("RAFTLAB_MODULE") + "/"
	raftlabChooseNoise()
	raftlabKeepStacks()
	go raftlabCollect()
	raftlabIsOn = true
}

// Go uses the records of ended goroutines again, so every field is set.
func raftlabCreated(gp *g, parent *g) {
	role := raftlabRoleOf(funcname(findfunc(gp.startpc)))
	gp.raftlab = raftlabGoroutine{role: role, node: parent.raftlab.node, process: parent.raftlab.process}
	gp.raftlab.mark = parent.raftlab.mark
	if role != raftlabBystander {
		raftlabSerials++
		gp.raftlab.serial = raftlabSerials
	}
}

// The role of a goroutine that begins with this function.
func raftlabRoleOf(name string) int {
	switch {
	case name == "runtime.main":
		return raftlabWorker
	case raftlabBegins(name, "runtime."), raftlabBegins(name, "unique."), raftlabHas(name, ".raftlabWatch"):
		return raftlabBystander
	case raftlabBegins(name, "testing.(*T).Run"):
		return raftlabTester
	case raftlabHas(name, "porcupine."):
		return raftlabChecker
	}
	return raftlabWorker
}

// Whether the calling code belongs to the run, and does not only look at it.
func raftlabIsInRun() bool {
	gp := getg()
	return raftlabIsOn && gp == gp.m.curg && gp.raftlab.role != raftlabBystander && gp.raftlab.asides == 0
}

// Answers the goroutine that runs next. Without one, `again` says that Go must look at its timers and ask
// again. Otherwise Go goes on as usual, and finds work for the garbage collector.
//
//go:yeswritebarrierrec
func raftlabNext(pp *p) (next *g, again bool) {
	raftlabJudgeTurn()
	raftlabCurrent = 0
	raftlabEmptyQueues(pp)
	if gp := raftlabNextBystander(); gp != nil {
		return gp, false
	}
	if raftlabCollecting != 0 {
		return nil, false
	}
	if faketime >= raftlabPauseEnd {
		raftlabEndPauses()
	}
	raftlabJudgeTester()
	if raftlabReady.length == 0 {
		raftlabSkipWait()
		return nil, true
	}
	gp := raftlabReady.remove(raftlabChoose(raftlabReady.items[:raftlabReady.length]))
	if raftlabKilled[gp.raftlab.process] {
		return nil, true
	}
	raftlabBeginTurn(gp)
	return gp, false
}

func raftlabEmptyQueues(pp *p) {
	for {
		gp, _ := runqget(pp)
		if gp == nil {
			lock(&sched.lock)
			gp = globrunqget(pp, 1)
			unlock(&sched.lock)
		}
		if gp == nil {
			return
		}
		raftlabTake(gp)
	}
}

func raftlabTake(gp *g) {
	state := &gp.raftlab
	switch {
	case gp == raftlabCollecting.ptr():
		raftlabBystanders.pushBack(gp)
	case gp == raftlabCollector.ptr():
		raftlabIsCollectorIdle = true
	case gp == raftlabSleeper.ptr():
		// raftlabNextBystander wakes it.
	case state.role == raftlabBystander:
		raftlabBystanders.pushBack(gp)
	default:
		if !state.hasYielded && state.lockingSince == 0 {
			state.rounds = 0
		}
		state.hasYielded = false
		if state.pausedUntil <= faketime {
			state.pausedUntil = faketime + raftlabStallOf(state)
		}
		raftlabEnqueue(gp)
	}
}

func raftlabEnqueue(gp *g) {
	until := gp.raftlab.pausedUntil
	if until <= faketime {
		raftlabReady.add(gp)
		return
	}
	raftlabPaused.add(gp)
	if until < raftlabPauseEnd {
		raftlabPauseEnd = until
	}
}

func raftlabEndPauses() {
	count := raftlabPaused.length
	raftlabPaused.length, raftlabPauseEnd = 0, maxWhen
	for _, each := range raftlabPaused.items[:count] {
		raftlabEnqueue(each.ptr())
	}
}

func raftlabNextBystander() *g {
	if gp := raftlabBystanders.pop(); gp != nil || raftlabCollecting != 0 {
		return gp
	}
	if raftlabIsCollectorIdle && raftlabHeap() > raftlabHeapLimit {
		raftlabIsCollectorIdle = false
		return raftlabCollector.ptr()
	}
	if gp := raftlabSleeper.ptr(); gp != nil && gp.raftlab.pausedUntil <= faketime {
		raftlabSleeper = 0
		return gp
	}
	return nil
}

// Nobody can run, so the clock jumps to the next moment at which something happens.
func raftlabSkipWait() {
	next := raftlabEarlier(raftlabEarlier(timeSleepUntil(), raftlabPauseEnd), raftlabTesterDeadline())
	if next == maxWhen {
		raftlabEndDeadlock()
	}
	if gp := raftlabSleeper.ptr(); gp != nil {
		next = raftlabEarlier(next, gp.raftlab.pausedUntil)
	}
	if next > faketime {
		faketime = next
	}
}

func raftlabEarlier(one int64, other int64) int64 {
	if one < other {
		return one
	}
	return other
}

func raftlabBeginTurn(gp *g) {
	raftlabTurns++
	faketime += 1 + int64(raftlabBelow(raftlabLongestTurn))
	raftlabChanceOfTurn = raftlabMix(raftlabStreams[raftlabOfScheduler] + 1)
	raftlabNoteTurn(gp)
	if gp.raftlab.role == raftlabTester {
		raftlabLastTester.set(gp)
		raftlabLastTesterTurn = faketime
	}
	raftlabCurrent.set(gp)
}

// Lets the watchdog sleep without a timer of Go, and reports whether the caller was the watchdog. One more
// timer could change the order of two timers that end at the same moment.
func raftlabSleepsAside(nanos int64) bool {
	gp := getg()
	if !raftlabIsOn || gp.raftlab.role != raftlabBystander || raftlabSleeper != 0 {
		return false
	}
	// By now the watchdog has seen enough of a hang, and each look at a growing crowd takes longer.
	if raftlabLastTester != 0 && faketime-raftlabLastTesterTurn > raftlabLongestLockWait {
		nanos *= 30
	}
	gp.raftlab.pausedUntil = faketime + nanos
	raftlabSleeper.set(gp)
	Gosched()
	return true
}

// RaftLabInheriting makes the function of a timer run for the node and the process that set the timer.
func RaftLabInheriting(run func()) func() {
	node, process := RaftLabNode(), RaftLabProcess()
	return raftlabWithTags{node, process, run}.call
}

type raftlabWithTags struct {
	node, process int
	run           func()
}

func (tagged raftlabWithTags) call() {
	if raftlabKilled[tagged.process] {
		return
	}
	RaftLabSetNode(tagged.node)
	RaftLabSetProcess(tagged.process)
	tagged.run()
}
