package runtime

// Ends a test that cannot end by itself, and says why. standstill.ts reads what we print.
//
// A goroutine that waits for ever is no proof of a bug: a killed node may keep its lock, and some programs
// use a lock as a gate. So only the wait of the test itself counts. If a node hangs and the test goes on,
// the tester gives the verdict, and the recorder's watchdog finds the reason.

const (
	// The watchdog needs 30 s to be sure of every kind of hang.
	raftlabLongestLockWait = 35 * raftlabSecond
	// The tester itself fails a test that takes longer than this.
	raftlabLongestWait = 120 * raftlabSecond

	// The tester's own loops make more than 5,000 rounds without a wait.
	raftlabMostRounds = 200 * 1000
	raftlabSlowRound  = raftlabMillisecond / 2

	// These are in real time. We count looks, because a computer that sleeps does not look either.
	raftlabMicrosPerLook = 100 * 1000
	raftlabMostLooks     = 30
	// No garbage is collected during a turn, so a loop that allocates must be stopped sooner.
	raftlabMostGrowth = 1 << 30

	raftlabExitCode = 2
)

var (
	raftlabLastTester     guintptr
	raftlabLastTesterTurn int64
	// The number of a turn that has taken too long, plus 1.
	raftlabEndlessTurn uint64
	raftlabHasSlowed   bool
	// Under a debugger a turn takes as long as somebody thinks.
	raftlabIsDebugged bool
)

// When the test will have waited too long.
func raftlabTesterDeadline() int64 {
	gp := raftlabLastTester.ptr()
	switch {
	case gp == nil || gp.raftlab.role != raftlabTester:
		return maxWhen
	case readgstatus(gp)&^_Gscan != _Gwaiting || gp.waitreason == waitReasonSleep:
		return maxWhen
	case gp.raftlab.lockingSince != 0:
		return gp.raftlab.lockingSince + raftlabLongestLockWait
	}
	return raftlabLastTesterTurn + raftlabLongestWait
}

func raftlabJudgeTester() {
	if faketime >= raftlabTesterDeadline() {
		raftlabEndDeadlock()
	}
}

func raftlabEndDeadlock() {
	tester := raftlabLastTester.ptr()
	if tester == nil || tester.raftlab.role != raftlabTester {
		print("\nRaft Lab: deadlock: every goroutine waits.\n")
		raftlabExit()
	}
	print("\nRaft Lab: deadlock: the test has waited for ", (faketime-raftlabLastTesterTurn)/raftlabSecond, " s.\n")
	raftlabPrintStack(tester)
	raftlabExit()
}

// A loop with a lock and no sleep works in real time, and only wastes a processor. Here each of its rounds
// would move the clock by nanoseconds, and the test would take hours.
func raftlabSlowDown(state *raftlabGoroutine, pc uintptr) {
	state.pausedUntil = faketime + raftlabSlowRound
	if raftlabHasSlowed {
		return
	}
	raftlabHasSlowed = true
	file, line := FuncForPC(pc - 1).FileLine(pc - 1)
	print("Raft Lab: the loop at ", file, ":", line, " never sleeps or waits, so virtual time slows it down.\n")
}

// Takes the place of Go's monitor thread, which would interrupt goroutines. It interrupts only a turn that
// does not end, because the clock stands still during a turn.
func raftlabMonitor() {
	lock(&sched.lock)
	sched.nmsys++
	checkdead()
	unlock(&sched.lock)
	var progress uint64
	for looks := 0; ; {
		usleep(raftlabMicrosPerLook)
		gp, turn := raftlabCurrent.ptr(), raftlabTurns
		if now := turn + raftlabPoints; now != progress || gp == nil {
			progress, looks = now, 0
			continue
		}
		// A goroutine that waits for the system, to print for example, does not compute.
		if readgstatus(gp) != _Grunning {
			continue
		}
		if !raftlabIsDebugged {
			looks++
		}
		if looks >= raftlabMostLooks || raftlabHeap() > raftlabHeapLimit+raftlabMostGrowth {
			raftlabEndlessTurn = turn + 1
			preemptone(allp[0])
		}
		// Some systems cannot interrupt a loop that calls no function. Then we cannot get its stack.
		if looks >= 2*raftlabMostLooks {
			raftlabTellEndlessLoop()
			raftlabExit()
		}
	}
}

// Runs at the end of each turn.
func raftlabJudgeTurn() {
	gp := raftlabCurrent.ptr()
	if gp == nil || raftlabEndlessTurn != raftlabTurns+1 {
		return
	}
	if gp.raftlab.role == raftlabChecker {
		// The tester gives up its check after some time, and this lets that time pass.
		gp.raftlab.pausedUntil = faketime + 10*raftlabSecond
		return
	}
	// The turn may have ended by itself at the last moment.
	if readgstatus(gp) == _Grunnable && !gp.raftlab.hasYielded {
		raftlabTellEndlessLoop()
		raftlabPrintStack(gp)
		raftlabExit()
	}
}

func raftlabTellEndlessLoop() {
	print("\nRaft Lab: endless loop: a goroutine runs on and on, and never sleeps or waits.\n")
}

func raftlabEndCrowd() {
	print("\nRaft Lab: too many goroutines: more than a million want to run at once.\n")
	raftlabExit()
}

func raftlabPrintStack(gp *g) {
	print("\n")
	goroutineheader(gp)
	traceback(^uintptr(0), ^uintptr(0), 0, gp)
	print("\n")
}

func raftlabExit() {
	raftlabEndSchedule()
	exit(raftlabExitCode)
}
