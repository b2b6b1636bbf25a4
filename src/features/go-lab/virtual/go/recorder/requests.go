// The part of the Go recorder that follows a request through a lab on top of Raft: from the clerk to each handler,
// to Start, and back. It is appended to recorder.go, and request-records.ts reads what it writes.
//
// The steps are tied by goroutines, and not by the student's fields. A goroutine that works for a request has a
// label, as for Go's profiler, and each goroutine that it starts inherits the label.

package labrpc

//go:linkname raftlabLabel runtime/pprof.runtime_getProfLabel
func raftlabLabel() raftlabUnsafe.Pointer

//go:linkname raftlabSetLabel runtime/pprof.runtime_setProfLabel
func raftlabSetLabel(label raftlabUnsafe.Pointer)

// A call of a clerk or of a handler that has not returned.
type raftlabWork struct {
	id           int
	isHandler    bool
	since        raftlabTime.Time
	label, outer raftlabUnsafe.Pointer
	// The line of the return statement that has begun last, or 0.
	exit int
}

var raftlabRequests = struct {
	open     map[raftlabUnsafe.Pointer]*raftlabWork
	clerks   map[interface{}]int
	senders  map[chan replyMsg]int
	lastID   int
	net      *Network
	lastLook raftlabTime.Time
}{open: map[raftlabUnsafe.Pointer]*raftlabWork{}, senders: map[chan replyMsg]int{}}

func raftlabBeginWork(id int, isHandler bool) *raftlabWork {
	// Go's profiler and a debugger read these zeros as an empty set of labels.
	label := raftlabUnsafe.Pointer(new([4]uintptr))
	work := &raftlabWork{id, isHandler, raftlabTime.Now(), label, raftlabLabel(), 0}
	raftlabRequests.open[label] = work
	raftlabSetLabel(label)
	return work
}

func raftlabEndWork(work *raftlabWork) {
	if work != nil {
		raftlab.Lock()
		delete(raftlabRequests.open, work.label)
		raftlab.Unlock()
		raftlabSetLabel(work.outer)
	}
}

func raftlabBeginRequest(what string, id int) {
	raftlabBegin('q')
	raftlabText(what)
	raftlabInt(id)
}

// Go's number of the calling goroutine, by which we find its stack. A search takes no stacks.
func raftlabGoroutine() int {
	if !raftlabIsWitness {
		return 0
	}
	var room [40]byte
	words := raftlabStrings.Fields(string(room[:raftlabRuntime.Stack(room[:], false)]))
	number, _ := raftlabStrconv.Atoi(words[1])
	return number
}

func raftlabValues(values []interface{}) {
	for _, value := range values {
		v := raftlabReflect.Indirect(raftlabReflect.ValueOf(value))
		if v.Kind() == raftlabReflect.Interface {
			v = raftlabReflect.Indirect(v.Elem())
		}
		switch kind := v.Kind(); {
		case !v.IsValid():
			raftlabText("nil")
		case kind == raftlabReflect.String:
			raftlabText(v.String())
		case kind == raftlabReflect.Struct:
			raftlabText(v.Type().Name() + raftlabSummary(v.Interface()))
		case kind <= raftlabReflect.Uint64:
			raftlabText(raftlabFmt.Sprint(v.Interface()))
		default:
			raftlabText("…")
		}
	}
}

// RaftLabRequest is called at the beginning of a clerk's method. In the tests of rsm, Submit takes its place,
// and the clerk is nil. A call within another one belongs to that one.
func RaftLabRequest(clerk interface{}, method string, args ...interface{}) *raftlabWork {
	goroutine := raftlabGoroutine()
	raftlab.Lock()
	defer raftlab.Unlock()
	if !raftlabOpen() || raftlabRequests.open[raftlabLabel()] != nil {
		return nil
	}
	if raftlabRequests.net != raftlab.net || raftlabRequests.clerks == nil {
		raftlabRequests.net, raftlabRequests.clerks = raftlab.net, map[interface{}]int{nil: 0}
	}
	if _, isKnown := raftlabRequests.clerks[clerk]; !isKnown {
		number := len(raftlabRequests.clerks)
		raftlabRequests.clerks[clerk] = number
	}
	raftlabRequests.lastID--
	raftlabBeginRequest("asked", raftlabRequests.lastID)
	raftlabInt(raftlabRequests.clerks[clerk])
	raftlabInt(goroutine)
	raftlabText(method)
	raftlabValues(args)
	raftlabEnd()
	return raftlabBeginWork(raftlabRequests.lastID, false)
}

// RaftLabExits is called before each return statement. A deferred call may see only the end of its function.
func RaftLabExits(line int) {
	raftlab.Lock()
	defer raftlab.Unlock()
	if work := raftlabRequests.open[raftlabLabel()]; work != nil {
		work.exit = line
	}
}

// Adds to the record where the caller's own caller returns.
func raftlabExit(work *raftlabWork) {
	_, file, line, _ := raftlabRuntime.Caller(2)
	if work.exit != 0 {
		line, work.exit = work.exit, 0
	}
	raftlabText(file)
	raftlabInt(line)
}

// RaftLabAnswer is deferred with the result of RaftLabRequest, and with the addresses of the method's results.
func RaftLabAnswer(work *raftlabWork, results ...interface{}) {
	if work == nil {
		return
	}
	raftlabEndWork(work)
	raftlab.Lock()
	defer raftlab.Unlock()
	if raftlab.file != nil {
		raftlabBeginRequest("answered", work.id)
		raftlabExit(work)
		raftlabValues(results)
		raftlabEnd()
	}
}

// Wraps the making of a call's channel, because the network records the call in a goroutine of its own.
func raftlabSentBy(replies chan replyMsg) chan replyMsg {
	raftlab.Lock()
	defer raftlab.Unlock()
	if work := raftlabRequests.open[raftlabLabel()]; work != nil && !work.isHandler {
		raftlabRequests.senders[replies] = work.id
	}
	return replies
}

// Is deferred in raftlabCall.
func raftlabTry(req reqMsg) {
	raftlab.Lock()
	defer raftlab.Unlock()
	request, id := raftlabRequests.senders[req.replyCh], raftlab.calls[req.replyCh]
	delete(raftlabRequests.senders, req.replyCh)
	if request != 0 && id != 0 && raftlab.file != nil {
		raftlabBeginRequest("tried", id)
		raftlabInt(request)
		raftlabEnd()
	}
}

// Is called at the beginning of raftlabHandle.
func raftlabServe(req reqMsg) *raftlabWork {
	if raftlabStrings.HasPrefix(req.svcMeth, "Raft.") {
		return nil
	}
	raftlab.Lock()
	defer raftlab.Unlock()
	if id := raftlab.calls[req.replyCh]; id != 0 {
		return raftlabBeginWork(id, true)
	}
	return nil
}

// RaftLabEntered is called at the beginning of each handler of the service, and of Submit.
func RaftLabEntered() *raftlabWork {
	goroutine := raftlabGoroutine()
	raftlab.Lock()
	defer raftlab.Unlock()
	work := raftlabRequests.open[raftlabLabel()]
	if work == nil || !work.isHandler || raftlab.file == nil || goroutine == 0 {
		return nil
	}
	raftlabBeginRequest("entered", work.id)
	raftlabInt(goroutine)
	raftlabEnd()
	return work
}

// RaftLabLeft is deferred with the result of RaftLabEntered.
func RaftLabLeft(work *raftlabWork) {
	if work == nil {
		return
	}
	raftlab.Lock()
	defer raftlab.Unlock()
	if raftlab.file != nil {
		raftlabBeginRequest("left", work.id)
		raftlabExit(work)
		raftlabEnd()
	}
}

// RaftLabCommand is called at the beginning of Start. Afterwards, the service may be changing the command.
func RaftLabCommand(command interface{}) string {
	raftlab.Lock()
	defer raftlab.Unlock()
	if !raftlabOpen() {
		return ""
	}
	text := raftlabSummary(command)
	if len(text) > 200 {
		return text[:200]
	}
	return text
}

// RaftLabProposed is deferred at the beginning of Start, with the addresses of its results.
func RaftLabProposed(persister interface{}, command string, index *int, term *int, isLeader *bool) {
	raftlab.Lock()
	defer raftlab.Unlock()
	life, isKnown := raftlab.nodes[persister]
	if !isKnown || raftlab.file == nil {
		return
	}
	id := 0
	if work := raftlabRequests.open[raftlabLabel()]; work != nil {
		id = work.id
	}
	raftlabBeginRequest("proposed", id)
	raftlabInt(life)
	raftlabBool(*isLeader)
	raftlabInt(*index)
	raftlabInt(*term)
	raftlabText(command)
	raftlabEnd()
}

// Tells the watchdog to record the stacks, from time to time while a call has waited for long.
func raftlabHasOldWork() bool {
	const long = 10 * raftlabTime.Second
	raftlab.Lock()
	defer raftlab.Unlock()
	if !raftlabIsWitness || raftlabTime.Since(raftlabRequests.lastLook) < long {
		return false
	}
	for _, work := range raftlabRequests.open {
		if raftlabTime.Since(work.since) > long {
			raftlabRequests.lastLook = raftlabTime.Now()
			return true
		}
	}
	return false
}
