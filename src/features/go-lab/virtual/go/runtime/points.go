package runtime

import "unsafe"

// A goroutine may lose the processor before it locks, sends or selects. That is enough to reach every order
// of events in a program without data races. These points of switching count only in the lab's own code.
// The library and the recorder lock, too, but a print or a record must not change the run.

const (
	raftlabElsewhere = iota
	raftlabInLab
	// A function such as Lock, which only acts for its caller.
	raftlabInBetween
)

// What we know about the call that returns to pc.
type raftlabPlace struct {
	pc   uintptr
	kind int
	// Go has copied the function in between into its caller, so the caller is always the same.
	isInlined     bool
	isCallerKnown bool
	caller        uintptr
}

var (
	// The lab's module, with a slash at its end.
	raftlabModule     string
	raftlabPlaces     [4096]raftlabPlace
	raftlabPoints     uint64
	raftlabUnlockHook func(lock uintptr, pc uintptr)
)

// RaftLabLock is the body of Lock and RLock. It calls their real body.
//
//go:noinline
func RaftLabLock(mutex unsafe.Pointer, lock func(unsafe.Pointer)) {
	caller := raftlabCallerInLab(getcallerpc())
	if caller == 0 {
		lock(mutex)
		return
	}
	raftlabPoint(caller)
	state := &getg().raftlab
	state.lockingSince = faketime
	lock(mutex)
	state.lockingSince = 0
}

// RaftLabUnlock is the body of Unlock. It calls the real body.
//
//go:noinline
func RaftLabUnlock(mutex unsafe.Pointer, unlock func(unsafe.Pointer)) {
	if raftlabUnlockHook != nil {
		if caller := raftlabCallerInLab(getcallerpc()); caller != 0 {
			raftlabStepAside()
			raftlabUnlockHook(uintptr(mutex), caller)
			raftlabStepBack()
		}
	}
	unlock(mutex)
}

func raftlabBeforeChannel(pc uintptr) {
	if caller := raftlabCallerInLab(pc); caller != 0 {
		raftlabPoint(caller)
	}
}

// Without this time, nodes that are made in one turn and seed their chance from the clock would be alike.
func raftlabBeforeGo(pc uintptr) {
	if raftlabCallerInLab(pc) != 0 {
		faketime += 1 + int64(raftlabBelow(raftlabLongestGo))
	}
}

func raftlabPoint(pc uintptr) {
	state := &getg().raftlab
	raftlabPoints++
	faketime += 1 + int64(raftlabBelow(raftlabLongestStep))
	if state.rounds++; state.rounds > raftlabMostRounds {
		raftlabSlowDown(state, pc)
	} else if raftlabBelow(raftlabWhole) >= raftlabNoise.yieldRate {
		return
	}
	state.hasYielded = true
	Gosched()
}

// The place in the lab's code for which the call at pc acts; 0 if it acts for other code.
func raftlabCallerInLab(pc uintptr) uintptr {
	if !raftlabIsInRun() {
		return 0
	}
	place := raftlabPlaceAt(pc)
	if place.isCallerKnown {
		return place.caller
	}
	var stack [4]uintptr
	var caller uintptr
	for _, each := range stack[:callers(2, stack[:])] {
		if above := raftlabPlaceAt(each); above.kind != raftlabInBetween {
			caller = above.caller
			break
		}
	}
	// Another place may have taken the slot meanwhile.
	if place = raftlabPlaceAt(pc); place.isInlined {
		place.isCallerKnown, place.caller = true, caller
	}
	return caller
}

// To find the name of a function takes long, so the answers are kept.
func raftlabPlaceAt(pc uintptr) *raftlabPlace {
	place := &raftlabPlaces[(pc^pc>>12)%uintptr(len(raftlabPlaces))]
	if place.pc == pc {
		return place
	}
	// FuncForPC names the function as it stands in the source, and findfunc the one that it was copied into.
	kind := raftlabKindOf(FuncForPC(pc - 1).Name())
	*place = raftlabPlace{
		pc:            pc,
		kind:          kind,
		isInlined:     raftlabKindOf(funcname(findfunc(pc-1))) != raftlabInBetween,
		isCallerKnown: kind != raftlabInBetween,
	}
	if kind == raftlabInLab {
		place.caller = pc
	}
	return place
}

func raftlabKindOf(function string) int {
	switch function {
	case "sync.(*Mutex).Lock", "sync.(*Mutex).Unlock", "sync.(*Cond).Wait", "runtime.deferreturn",
		"sync.(*RWMutex).Lock", "sync.(*RWMutex).RLock", "sync.(*RWMutex).Unlock":
		return raftlabInBetween
	}
	isOurs := raftlabHas(function, ".raftlab") || raftlabHas(function, ".RaftLab") ||
		raftlabHas(function, "(*raftlab") || raftlabHas(function, "(*RaftLab")
	if !isOurs && (raftlabBegins(function, raftlabModule) || raftlabIsLocal(raftlabRootOf(function))) {
		return raftlabInLab
	}
	return raftlabElsewhere
}

// The first part of the path of a function's package: 6.5840, github.com, encoding or raft.
func raftlabRootOf(function string) string {
	dot := len(function)
	for at := 0; at < len(function) && function[at] != '(' && function[at] != '['; at++ {
		if function[at] == '/' {
			return function[:at]
		}
		if function[at] == '.' && at < dot {
			dot = at
		}
	}
	return function[:dot]
}

// Whether packages with this root are neither Go's own nor downloaded. Old labs have no module.
func raftlabIsLocal(root string) bool {
	for _, each := range raftlabLibraryRoots {
		if root == each {
			return false
		}
	}
	isHost := raftlabHas(root, ".") && root[len(root)-1] >= 'a'
	return root != "" && !isHost
}

func raftlabBegins(text string, start string) bool {
	return len(text) >= len(start) && text[:len(start)] == start
}

func raftlabHas(text string, part string) bool {
	for at := 0; at < len(text); at++ {
		if text[at] == part[0] && raftlabBegins(text[at:], part) {
			return true
		}
	}
	return false
}

func raftlabStepAside() {
	state := &getg().raftlab
	if state.asides++; state.asides == 1 {
		raftlabHideAccesses()
	}
}

func raftlabStepBack() {
	state := &getg().raftlab
	if state.asides--; state.asides == 0 {
		raftlabShowAccesses()
	}
}
