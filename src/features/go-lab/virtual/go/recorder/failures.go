// The part of the Go side that records how a test stands when it fails: the stacks of all goroutines, and the
// locks that are held. failure-recorder-calls.ts adds its calls to the lab, and final-stack-dump.ts reads what it writes.
//
// A note about a lock is guarded by that lock, so it needs no lock of ours, which could hide a data race. The
// race detector is told not to watch these notes. A search takes none, because it runs a failed seed again.

package labrpc

var raftlabIsWitness = raftlabOs.Getenv("RAFTLAB_RECORDING") != "" &&
	(raftlabOs.Getenv("RAFTLAB_SEED") == "" || raftlabOs.Getenv("RAFTLAB_INSIGHT") == "1")

// When and where a lock was taken last. The first caller may only wrap the lock.
type raftlabTaking struct {
	lock    uintptr
	micros  int64
	callers [3]uintptr
}

// The address of a lock chooses its place. Few locks are in use at once, so two hardly ever share one.
var raftlabTakings [65521]raftlabTaking

func raftlabTakingOf(lock raftlabUnsafe.Pointer) *raftlabTaking {
	return &raftlabTakings[uintptr(lock)/8%uintptr(len(raftlabTakings))]
}

// Returns nil unless the value leads to a lock of the package sync.
//
//go:norace
func raftlabMutexOf(value interface{}) raftlabUnsafe.Pointer {
	switch lock := value.(type) {
	case *raftlabLocks.Mutex:
		return raftlabUnsafe.Pointer(lock)
	case **raftlabLocks.Mutex:
		return raftlabUnsafe.Pointer(*lock)
	case *raftlabLocks.RWMutex:
		return raftlabUnsafe.Pointer(lock)
	case **raftlabLocks.RWMutex:
		return raftlabUnsafe.Pointer(*lock)
	case *raftlabLocks.Locker:
		return raftlabMutexOf(*lock)
	case *raftlabLocks.Cond:
		return raftlabMutexOf(lock.L)
	case **raftlabLocks.Cond:
		return raftlabMutexOf((*lock).L)
	}
	return nil
}

// RaftLabLocked is called after each Lock and Wait, with the address of what the method was called on.
//
//go:norace
func RaftLabLocked(value interface{}) {
	if !raftlabIsWitness {
		return
	}
	if lock := raftlabMutexOf(value); lock != nil {
		taking := raftlabTakingOf(lock)
		*taking = raftlabTaking{lock: uintptr(lock), micros: raftlabTime.Now().UnixNano() / 1000}
		raftlabRuntime.Callers(2, taking.callers[:])
	}
}

// The first lock of a node is the one that guards it, as in the lab's skeleton.
type raftlabNodeLock struct {
	node        uintptr
	field       interface{}
	isReadWrite bool
}

// By the persister of each running node.
var raftlabNodeLocks = map[interface{}]raftlabNodeLock{}

// Reads only the type of the node, whose goroutines may be running already.
func raftlabFindLock(persister interface{}, node raftlabReflect.Value) {
	for old := range raftlabNodeLocks {
		if _, isRunning := raftlab.nodes[old]; !isRunning {
			delete(raftlabNodeLocks, old)
		}
	}
	of := node.Type().Elem()
	for i := 0; of.Name() == "Raft" && !node.IsNil() && i < of.NumField(); i++ {
		name := raftlabStrings.TrimPrefix(of.Field(i).Type.String(), "*")
		if name == "sync.Mutex" || name == "sync.RWMutex" {
			field := raftlabReflect.NewAt(of.Field(i).Type, raftlabUnsafe.Pointer(node.Elem().Field(i).UnsafeAddr()))
			raftlabNodeLocks[persister] = raftlabNodeLock{node.Pointer(), field.Interface(), name == "sync.RWMutex"}
			return
		}
	}
}

// Adds to the record each lock of a node that is held, with how long it had been held at the time of the stacks.
//
//go:norace
func raftlabHeldLocks(now raftlabTime.Time) {
	readers, _ := raftlabReflect.TypeOf((*raftlabLocks.RWMutex)(nil)).Elem().FieldByName("readerWait")
	for _, each := range raftlabNodeLocks {
		// Both kinds of locks begin with a word whose lowest bit is set by a writer.
		lock := raftlabMutexOf(each.field)
		if lock == nil || *(*int32)(lock)&1 == 0 {
			continue
		}
		awaitsReaders := each.isReadWrite && *(*int32)(raftlabUnsafe.Pointer(uintptr(lock) + readers.Offset)) != 0
		taking := *raftlabTakingOf(lock)
		micros := now.UnixNano()/1000 - taking.micros
		if awaitsReaders || taking.lock != uintptr(lock) || micros < 0 {
			continue
		}
		raftlabInt(int(each.node))
		raftlabInt(int(micros / 1000))
		frames := raftlabRuntime.CallersFrames(taking.callers[:])
		for range taking.callers {
			frame, _ := frames.Next()
			raftlabText(frame.Function)
			raftlabText(frame.File)
			raftlabInt(frame.Line)
		}
	}
}

var raftlabFailure struct {
	raftlabLocks.Mutex
	isRecorded bool
	net        *Network
}

// RaftLabFatal is called before each Fatal, while the nodes still run. Only the first of a test is recorded. A
// second one waits for that record, because it may end the program.
func RaftLabFatal() {
	if !raftlabIsWitness {
		return
	}
	raftlabFailure.Lock()
	defer raftlabFailure.Unlock()
	raftlab.Lock()
	net := raftlab.net
	raftlab.Unlock()
	if raftlabFailure.isRecorded && raftlabFailure.net == net {
		return
	}
	raftlabFailure.isRecorded, raftlabFailure.net = true, net
	room, now := make([]byte, 1<<18), raftlabTime.Now()
	stacks := raftlabStacks(&room)
	raftlab.Lock()
	defer raftlab.Unlock()
	if raftlab.file != nil {
		raftlabBegin('H')
		raftlabText(string(stacks))
		raftlabHeldLocks(now)
		raftlabEnd()
	}
}
