// The Go side of the recorder. records.ts reads what it writes.
//
// We append this code to a copy of the student's labrpc.go. Go cannot get it as a separate file: that file
// would exist only in the overlay, and go vet, which go test runs, would not find it. A lab may ask
// for Go 1.15, so the code uses nothing newer.
//
// The recorder writes each record with a single write. So no record is lost when the test ends by
// log.Fatal, and several processes can write to the same file.
//
// Nodes send and save the same long data again and again, with small changes. So the recorder compares it
// with the data before it in the same stream, and leaves out each piece that has not changed or moved.

package labrpc

var raftlab struct {
	raftlabLocks.Mutex
	isOpen bool
	isBusy bool
	file   *raftlabOs.File
	pid    uint32
	limit  int64
	left   int64
	record []byte
	net    *Network
	test   interface{}
	count  int
	calls  map[chan replyMsg]int
	nodes  map[interface{}]int
	before map[string][]byte
}

func raftlabOpen() bool {
	if !raftlab.isOpen {
		raftlab.isOpen = true
		raftlab.pid = uint32(raftlabOs.Getpid())
		raftlab.calls = map[chan replyMsg]int{}
		raftlab.nodes = map[interface{}]int{}
		raftlab.before = map[string][]byte{}
		raftlab.limit, _ = raftlabStrconv.ParseInt(raftlabOs.Getenv("RAFTLAB_LIMIT"), 10, 64)
		if name := raftlabOs.Getenv("RAFTLAB_RECORDING"); name != "" {
			raftlab.file, _ = raftlabOs.OpenFile(name, raftlabOs.O_APPEND|raftlabOs.O_WRONLY, 0600)
			go raftlabWatch()
		}
	}
	return raftlab.file != nil
}

func raftlabBegin(kind byte) {
	var head [17]byte
	head[4] = kind
	raftlabBinary.LittleEndian.PutUint32(head[5:], raftlab.pid)
	raftlabBinary.LittleEndian.PutUint64(head[9:], uint64(raftlabTime.Now().UnixNano()/1000))
	raftlab.record = append(raftlab.record[:0], head[:]...)
}

func raftlabInt(value int) {
	var room [raftlabBinary.MaxVarintLen64]byte
	raftlab.record = append(raftlab.record, room[:raftlabBinary.PutVarint(room[:], int64(value))]...)
}

func raftlabBool(value bool) {
	if value {
		raftlabInt(1)
	} else {
		raftlabInt(0)
	}
}

func raftlabText(text string) {
	raftlabInt(len(text))
	raftlab.record = append(raftlab.record, text...)
}

func raftlabIsSame(one []byte, other []byte, at int) bool {
	end := at + 64
	if end > len(one) {
		end = len(one)
	}
	return end <= len(other) && raftlabBytes.Equal(one[at:end], other[at:end])
}

func raftlabData(stream string, now []byte) {
	before := raftlab.before[stream]
	raftlabText(stream)
	raftlabInt(len(now))
	for at := 0; at < len(now); {
		from := at
		for at < len(now) && raftlabIsSame(now, before, at) {
			at += 64
		}
		if at > len(now) {
			at = len(now)
		}
		raftlabInt(at - from)
		from = at
		for at < len(now) && !raftlabIsSame(now, before, at) {
			at += 64
		}
		if at > len(now) {
			at = len(now)
		}
		raftlabInt(at - from)
		raftlab.record = append(raftlab.record, now[from:at]...)
	}
	raftlab.before[stream] = append(before[:0], now...)
}

// Several processes may write to the file. So from time to time we ask how long the file really is.
func raftlabIsFull() bool {
	raftlab.left -= int64(len(raftlab.record))
	if raftlab.left > 0 {
		return false
	}
	raftlab.left = 1 << 20
	info, err := raftlab.file.Stat()
	return err != nil || info.Size() > raftlab.limit
}

func raftlabEnd() {
	isFull := raftlabIsFull()
	if isFull {
		raftlabBegin('L')
	}
	raftlabBinary.LittleEndian.PutUint32(raftlab.record, uint32(len(raftlab.record)))
	raftlab.file.Write(raftlab.record)
	if isFull {
		raftlab.file.Close()
		raftlab.file = nil
	}
}

func raftlabName(name interface{}) string {
	if text, ok := name.(string); ok {
		return text
	}
	return raftlabFmt.Sprint(name)
}

// The command as the tester prints it, unless that may show an address, which is another on each node.
func raftlabCommandText(command interface{}) string {
	if command != nil && raftlabMayPoint(raftlabReflect.TypeOf(command), 8) {
		return raftlabSummary(command)
	}
	return raftlabName(command)
}

func raftlabMayPoint(t raftlabReflect.Type, depth int) bool {
	switch kind := t.Kind(); {
	case depth == 0 || kind == raftlabReflect.Ptr || kind == raftlabReflect.Interface:
		return true
	case kind == raftlabReflect.Slice || kind == raftlabReflect.Array || kind == raftlabReflect.Map:
		return raftlabMayPoint(t.Elem(), depth-1)
	case kind == raftlabReflect.Struct:
		for i := 0; i < t.NumField(); i++ {
			if raftlabMayPoint(t.Field(i).Type, depth-1) {
				return true
			}
		}
	}
	return false
}

func raftlabSummary(command interface{}) string {
	return "{" + raftlabStrings.Join(raftlabFields("", raftlabReflect.ValueOf(command), 8), ", ") + "}"
}

// Lists the parts of a command that are the same on every node. The leader's copy has not been through the
// network, which drops addresses, zeros and fields in lower case. A service may be changing a map or a slice.
func raftlabFields(name string, v raftlabReflect.Value, depth int) (fields []string) {
	if !v.IsValid() || depth == 0 {
		return nil
	}
	switch kind := v.Kind(); {
	case kind == raftlabReflect.Ptr || kind == raftlabReflect.Interface:
		return raftlabFields(name, v.Elem(), depth-1)
	case kind == raftlabReflect.Struct:
		for i := 0; i < v.NumField(); i++ {
			if field := v.Type().Field(i); field.PkgPath == "" {
				fields = append(fields, raftlabFields(field.Name+": ", v.Field(i), depth-1)...)
			}
		}
	case kind == raftlabReflect.String && v.Len() > 0:
		return []string{name + v.String()}
	case kind <= raftlabReflect.Uint64 && !v.IsZero():
		return []string{name + raftlabFmt.Sprint(v.Interface())}
	}
	return fields
}

// Records how the tester changes the network.
func raftlabControl(rn *Network, what string, args ...interface{}) {
	raftlab.Lock()
	defer raftlab.Unlock()
	if !raftlabOpen() {
		return
	}
	if raftlab.net != rn {
		raftlab.net = rn
		raftlab.before = map[string][]byte{}
		raftlabBegin('W')
		raftlabText(raftlabTestName())
		raftlabEnd()
		if raftlab.file == nil {
			return
		}
	}
	// In a lab on top of Raft, the clients may make new ends all the time.
	raftlab.isBusy = raftlabMembers.lives == 0
	raftlabBegin('X')
	raftlabText(what)
	for i := 0; i < 2; i++ {
		if i >= len(args) {
			raftlabText("")
		} else if _, ok := args[i].(*Server); ok {
			raftlabText("")
		} else {
			raftlabText(raftlabName(args[i]))
		}
	}
	raftlabEnd()
}

func raftlabTestName() string {
	pcs := make([]uintptr, 64)
	frames := raftlabRuntime.CallersFrames(pcs[:raftlabRuntime.Callers(2, pcs)])
	for {
		f, more := frames.Next()
		if i := raftlabStrings.LastIndex(f.Function, ".Test"); i >= 0 && raftlabStrings.HasSuffix(f.File, "_test.go") {
			return f.Function[i+1:]
		}
		if !more {
			return ""
		}
	}
}

func raftlabCall(rn *Network, req reqMsg) {
	raftlab.Lock()
	defer raftlab.Unlock()
	if !raftlabOpen() || raftlab.net != rn {
		return
	}
	raftlab.count++
	raftlab.calls[req.replyCh] = raftlab.count
	end := raftlabName(req.endname)
	raftlabBegin('C')
	raftlabInt(raftlab.count)
	raftlabText(end)
	raftlabText(req.svcMeth)
	raftlabData(end+req.svcMeth, req.args)
	raftlabEnd()
}

// Runs the handler, and records its reply even if the network loses it later.
func raftlabHandle(req reqMsg, handle func() replyMsg) replyMsg {
	raftlab.Lock()
	id := raftlab.calls[req.replyCh]
	if id != 0 && raftlab.file != nil {
		raftlabBegin('A')
		raftlabInt(id)
		raftlabEnd()
	}
	raftlab.Unlock()
	r := handle()
	raftlab.Lock()
	if id != 0 && raftlab.file != nil {
		raftlabBegin('R')
		raftlabInt(id)
		raftlabBool(r.ok)
		raftlabText(string(r.reply))
		raftlabEnd()
	}
	raftlab.Unlock()
	return r
}

func raftlabReply(req reqMsg, r replyMsg) replyMsg {
	raftlab.Lock()
	defer raftlab.Unlock()
	if id := raftlab.calls[req.replyCh]; id != 0 {
		delete(raftlab.calls, req.replyCh)
		if raftlab.file != nil {
			raftlabBegin('F')
			raftlabInt(id)
			raftlabBool(r.ok)
			raftlabEnd()
		}
	}
	return r
}

// RaftLabTest is called where the tester sets up a test. It records how the test ends.
func RaftLabTest(t interface {
	Name() string
	Failed() bool
	Cleanup(func())
}) {
	raftlab.Lock()
	defer raftlab.Unlock()
	if !raftlabOpen() || raftlab.test == t {
		return
	}
	raftlab.test = t
	t.Cleanup(func() {
		raftlab.Lock()
		defer raftlab.Unlock()
		if raftlab.file != nil {
			raftlabBegin('E')
			raftlabText(t.Name())
			raftlabBool(t.Failed())
			raftlabEnd()
		}
	})
}

// RaftLabNode is called before each Make(ends, me, persister, applyCh).
func RaftLabNode(ends []*ClientEnd, me int, persister interface{}) {
	raftlab.Lock()
	defer raftlab.Unlock()
	if !raftlabOpen() {
		return
	}
	for old, node := range raftlab.nodes {
		if node == me {
			delete(raftlab.nodes, old)
		}
	}
	raftlab.nodes[persister] = me
	raftlabBegin('N')
	raftlabInt(me)
	raftlabInt(len(ends))
	for _, end := range ends {
		raftlabText(raftlabName(end.endname))
	}
	raftlabEnd()
}

// The short test may crash a node here.
var raftlabBeforeSave = func(persister interface{}) {}

// RaftLabSave is called where the persister receives the state of a node.
func RaftLabSave(persister interface{}, state []byte) {
	raftlabBeforeSave(persister)
	raftlab.Lock()
	defer raftlab.Unlock()
	if node, ok := raftlab.nodes[persister]; ok && raftlab.file != nil {
		raftlabBegin('S')
		raftlabInt(node)
		raftlabData("save "+raftlabStrconv.Itoa(node), state)
		raftlabEnd()
	}
}

// RaftLabApply is called where the tester receives what a node has applied.
func RaftLabApply(node int, message interface{}, channel interface{}) {
	raftlab.Lock()
	defer raftlab.Unlock()
	if !raftlabOpen() || raftlabIsOldChannel(channel) {
		return
	}
	raftlabApplied(node, message, raftlabCommandText)
}

func raftlabApplied(node int, message interface{}, textOf func(interface{}) string) {
	v := raftlabReflect.ValueOf(message)
	number := func(name string) int {
		if f := v.FieldByName(name); f.IsValid() && f.Kind() == raftlabReflect.Int {
			return int(f.Int())
		}
		return 0
	}
	is := func(name string) bool {
		f := v.FieldByName(name)
		return f.IsValid() && f.Kind() == raftlabReflect.Bool && f.Bool()
	}
	isCommand, index := is("CommandValid"), number("CommandIndex")
	if !v.FieldByName("CommandValid").IsValid() {
		// Before 2018, the fields have other names.
		isCommand, index = !is("UseSnapshot"), number("Index")
	}
	command, isComposed := "", false
	if f := v.FieldByName("Command"); f.IsValid() && isCommand {
		command = textOf(f.Interface())
		kind := raftlabReflect.ValueOf(f.Interface()).Kind()
		isComposed = kind >= raftlabReflect.Array && kind != raftlabReflect.String
	}
	if len(command) > 200 {
		command = command[:200]
	}
	raftlabBegin('P')
	raftlabInt(node)
	raftlabBool(isCommand)
	raftlabInt(index)
	raftlabText(command)
	raftlabBool(is("SnapshotValid"))
	raftlabInt(number("SnapshotIndex"))
	raftlabInt(number("SnapshotTerm"))
	if f := v.FieldByName("Snapshot"); is("SnapshotValid") && f.IsValid() && f.Type() == raftlabReflect.TypeOf(raftlab.record) {
		raftlabSnapshot(raftlabDigestOf(f.Bytes()))
	} else if isComposed && !is("SnapshotValid") {
		raftlabBool(true)
	}
	raftlabEnd()
}
