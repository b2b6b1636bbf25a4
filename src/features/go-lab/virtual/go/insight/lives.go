package labrpc

// The files of this folder record what the program prints, which lines run, and how the variables change.
// They must not change the run, and must neither show nor hide a data race. So they work only in
// RaftLabAside, and take no lock: in virtual time no other goroutine runs meanwhile.
// A lab may ask for Go 1.15, so they use nothing newer.
//
// This file knows the nodes, and which goroutine works for which.

import (
	"os"
	"reflect"
	"runtime"
)

// A node from one call of Make to the next one for the same node.
type raftlabLife struct {
	node      int
	net       *Network
	persister interface{}
	isOver    bool
	isMade    bool
	// Only for the debugger, and only in a lab on top of Raft.
	member *raftlabMember
	// The struct into which Make reads the saved state. Its variables are watched from then on.
	restored reflect.Value
	// These three are set when Make returns, and dropped when the life is over.
	raft      reflect.Value
	lock      raftlabPath // nil if the struct has no lock
	variables []raftlabVariable
}

var (
	raftlabHasInsight = os.Getenv("RAFTLAB_INSIGHT") == "1"
	// The goroutines of a life have its place in this list as their tag. The tag 0 stands for no node.
	raftlabLives   = []*raftlabLife{nil}
	raftlabRunning []*raftlabLife
	// The tag of each struct Raft, by its address.
	raftlabTags = map[uintptr]int{}
)

func init() {
	if raftlabHasInsight {
		runtime.RaftLabOnUnlock(func(lock uintptr, _ uintptr) { raftlabReadVariables(lock) })
		os.RaftLabOnPrint = func(text []byte) {
			runtime.RaftLabAside(func() { raftlabRecordPrint(text) })
		}
	}
}

// RaftLabBeginMake is called at the beginning of Make. The goroutines that Make starts inherit the tag of
// the new life. Returns the tag that the caller had before.
func RaftLabBeginMake(persister interface{}) int {
	before := runtime.RaftLabNode()
	if raftlabHasInsight {
		runtime.RaftLabAside(func() { raftlabBeginLife(persister) })
	}
	return before
}

func raftlabBeginLife(persister interface{}) {
	var running []*raftlabLife
	for _, life := range raftlabRunning {
		_, hasDisk := raftlab.nodes[life.persister]
		if hasDisk && life.persister != persister && life.net == raftlab.net {
			running = append(running, life)
		} else {
			*life = raftlabLife{node: life.node, net: life.net, isMade: life.isMade, member: life.member, isOver: true}
		}
	}
	if node, isKnown := raftlab.nodes[persister]; isKnown {
		life := &raftlabLife{node: node, net: raftlab.net, persister: persister, member: raftlabJoining[persister]}
		delete(raftlabJoining, persister)
		runtime.RaftLabSetNode(len(raftlabLives))
		raftlabLives, running = append(raftlabLives, life), append(running, life)
	}
	raftlabRunning = running
}

// Is called at the beginning of the recorder's RaftLabMade.
func raftlabBeforeMade(node interface{}) {
	if raftlabDebugger != nil {
		runtime.RaftLabAside(func() { raftlabDebugger.made(node) })
	}
}

// RaftLabRestores is called at the beginning of each method of Raft that decodes. The first reading of the
// variables then shows which statement of Make has overwritten a restored value.
func RaftLabRestores(raft interface{}) {
	if raftlabHasInsight {
		runtime.RaftLabAside(func() {
			life, holder := raftlabCallersLife(), reflect.ValueOf(raft).Elem()
			if life == nil || life.isMade || life.restored.IsValid() || holder.Kind() != reflect.Struct {
				return
			}
			life.restored, life.variables = holder, raftlabFieldsOf([]reflect.Type{holder.Type()}, "", nil)
			for i := range life.variables {
				life.variables[i].watch(holder)
			}
		})
	}
}

// RaftLabEndMake is deferred in Make, with the address of its result. Only now do the variables have their
// first values.
func RaftLabEndMake(before int, result interface{}) {
	if tag := runtime.RaftLabNode(); tag != before {
		runtime.RaftLabAside(func() {
			raftlabAdopt(reflect.ValueOf(result).Elem())
			// The service has called Make. The goroutines that it starts now work for this node, too.
			if raftlabRoutines[runtime.RaftLabGoroutine()] != nil {
				before = tag
			}
		})
	}
	RaftLabLeave(before)
}

func raftlabAdopt(made reflect.Value) {
	if made.Kind() == reflect.Interface {
		made = made.Elem()
	}
	life := raftlabCallersLife()
	life.isMade = true
	if made.Kind() != reflect.Ptr || made.Elem().Kind() != reflect.Struct || life.isOver {
		return
	}
	raftlabTags[made.Pointer()] = runtime.RaftLabNode()
	life.raft = made.Elem()
	life.lock = raftlabLockIn(life.raft.Type(), nil)
	if life.raft != life.restored {
		life.variables = raftlabFieldsOf([]reflect.Type{life.raft.Type()}, "", nil)
	}
}

// RaftLabEnter is called at the beginning of each exported method of Raft, where a goroutine of the network
// or of the tester begins to work for a node. Returns the tag that the caller had before.
func RaftLabEnter(raft interface{}) int {
	before := runtime.RaftLabNode()
	if raftlabHasInsight {
		runtime.RaftLabAside(func() {
			// A node that is still being made may have the address of one that is long gone.
			if own := raftlabCallersLife(); own == nil || own.isMade {
				runtime.RaftLabSetNode(raftlabTags[reflect.ValueOf(raft).Pointer()])
			}
		})
	}
	return before
}

// RaftLabLeave is deferred with the result of RaftLabEnter.
func RaftLabLeave(before int) {
	if raftlabHasInsight {
		runtime.RaftLabSetNode(before)
		// A Raft that uses channels in place of a lock never unlocks.
		runtime.RaftLabAside(func() { raftlabReadVariables(0) })
	}
}

// Returns nil if the calling goroutine works for no node.
func raftlabCallersLife() *raftlabLife { return raftlabLives[runtime.RaftLabNode()] }
