package labrpc

// Starts, crashes and calls the nodes of the short test. The types of the persister and of ApplyMsg differ
// between the editions, so they are taken from the parameters of Make.

import (
	"reflect"
	"runtime"
	"strconv"
	"time"
)

// Start is called by its name, because some students give the command a type of their own.
type raftlabRaft interface{ GetState() (int, bool) }

// One life of a node, from Make to its crash.
type raftlabPeer struct {
	number int
	// A crash ends this pretended process between any two steps of its goroutines. So Kill is not called.
	process int
	isDown  bool
	disk    reflect.Value
	ports   []*raftlabPort
	// The address of its channel.
	applyCh uintptr
	// These two are set when Make has returned, and then `made` is closed.
	raft  raftlabRaft
	start reflect.Value
	made  chan struct{}
	// What GetState has said last, and whether it is being asked.
	term              int
	isLeader, isAsked bool
	// Our calls that have not returned, with the oldest first.
	calls   []*raftlabOpenCall
	handled []*raftlabRPC
	// The last index that its service has, and the highest that it has had in any life.
	applied, highest int
	// Since its last command, it has applied a message that is neither a snapshot nor empty.
	hasSentUnknown bool
	// Is noted only while the script waits for two saves in a row.
	saving raftlabSaving
}

type raftlabOpenCall struct {
	method    string
	since     time.Duration
	goroutine uint64
	// Are counted only while a pause is planned.
	locksAndSends int
}

func (round *raftlabRound) makeCluster(size int) {
	round.network, round.leaders, round.started = &Network{}, map[int]int{}, map[string]raftlabStarted{}
	for number := 0; number < size; number++ {
		disk := reflect.New(round.makeNode.Type().In(2).Elem())
		round.nodes = append(round.nodes, &raftlabPeer{number: number, disk: disk})
		round.ranks = append(round.ranks, number)
	}
	for number, blank := range round.nodes {
		round.start(number, blank)
	}
	round.recordLinks()
}

func (round *raftlabRound) start(number int, before *raftlabPeer) {
	node := &raftlabPeer{number: number, process: raftlabNewProcess(), made: make(chan struct{}), highest: before.highest}
	// The recorder knows a life by its persister.
	node.disk = reflect.New(before.disk.Type().Elem())
	node.disk.Elem().Set(before.disk.Elem())
	round.nodes[number] = node
	ends := make([]*ClientEnd, len(round.nodes))
	for to := range ends {
		port := &raftlabPort{from: node, to: to, name: strconv.Itoa(node.process*raftlabMaxNodes + to)}
		node.ports, ends[to] = append(node.ports, port), &ClientEnd{endname: port}
		raftlabControl(round.network, "Connect", port, to)
	}
	RaftLabNode(ends, number, node.disk.Interface())
	raftlabControl(round.network, "AddServer", number)
	raftlabWithin(node.process, func() { go round.live(node, ends, before.term) })
}

func (round *raftlabRound) live(node *raftlabPeer, ends []*ClientEnd, termBefore int) {
	message := round.makeNode.Type().In(3).Elem()
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, message), raftlabContract.buffer)
	node.applyCh = applyCh.Pointer()
	round.restore(node)
	go round.applier(node, applyCh)
	round.watch(node, "Make", func() {
		made := round.makeNode.Call([]reflect.Value{reflect.ValueOf(ends), reflect.ValueOf(node.number), node.disk, applyCh})
		node.raft, _ = made[0].Interface().(raftlabRaft)
		node.start = made[0].MethodByName("Start")
	})
	takesText := node.start.IsValid() && node.start.Type().NumIn() == 1 && reflect.TypeOf("").AssignableTo(node.start.Type().In(0))
	if node.raft == nil || !takesText {
		round.giveUp("your Start or GetState has other types than the lab's")
	}
	close(node.made)
	round.compareTerm(node, termBefore)
}

// A forgotten term is not a violation, but it explains a second leader. No message needs to show it.
// `before` is the last answer of GetState, and the node may have reached a later term since.
func (round *raftlabRound) compareTerm(node *raftlabPeer, before int) {
	if before == 0 {
		return
	}
	round.watch(node, "GetState", func() {
		if term, _ := node.raft.GetState(); term < before {
			round.log("step", "Node %d is now in term %d, but it was at least in term %d before its crash.", node.number, term, before)
		}
	})
}

func (round *raftlabRound) crash(node *raftlabPeer) {
	node.isDown = true
	runtime.RaftLabKill(node.process)
	raftlabControl(round.network, "DeleteServer", node.number)
	for _, rpc := range node.handled {
		if !rpc.reply.IsValid() {
			round.drop(rpc)
		}
	}
}

// Asks a node for its term and role. A candidate or a leader sends requests, so each request is a reason to ask.
// The sender may hold the node's lock, so another goroutine asks.
func (round *raftlabRound) lookAt(node *raftlabPeer) {
	if node.isAsked || node.raft == nil {
		return
	}
	node.isAsked = true
	raftlabWithin(node.process, func() { go round.askState(node) })
}

func (round *raftlabRound) askState(node *raftlabPeer) {
	before := node.term
	round.watch(node, "GetState", func() { node.term, node.isLeader = node.raft.GetState() })
	node.isAsked = false
	if node.isLeader {
		round.noteLeader(node)
	} else if node.term > before {
		round.happen(raftlabCampaigns, node.number)
	}
}

func (round *raftlabRound) submit(node *raftlabPeer, count int) {
	if node.isDown || !node.isLeader {
		return
	}
	round.await(raftlabAccepts, 1, raftlabMessageWait)
	raftlabWithin(node.process, func() { go round.callStart(node, count) })
}

func (round *raftlabRound) callStart(node *raftlabPeer, count int) {
	commands := make([]string, count)
	for at := range commands {
		commands[at] = round.nextCommand()
	}
	for _, command := range commands {
		round.logAct("step", node.number, "receives", 0, command)
		var results []reflect.Value
		round.watch(node, "Start", func() { results = node.start.Call([]reflect.Value{reflect.ValueOf(command)}) })
		round.noteStart(node, command, results)
	}
	round.happen(raftlabAccepts, node.number)
}

// A to Z, and then A1 to Z1, and so on.
func (round *raftlabRound) nextCommand() string {
	letter, turn := string(rune('A'+round.commands%26)), round.commands/26
	round.commands++
	if turn == 0 {
		return letter
	}
	return letter + strconv.Itoa(turn)
}

// Makes a call of the student's code, and notes it until it returns.
func (round *raftlabRound) watch(node *raftlabPeer, method string, call func()) {
	open := &raftlabOpenCall{method: method, since: round.now(), goroutine: runtime.RaftLabGoroutine()}
	node.calls = append(node.calls, open)
	call()
	for at, each := range node.calls {
		if each == open {
			node.calls = append(node.calls[:at], node.calls[at+1:]...)
			return
		}
	}
}

// A node with a call that is overdue; nil if there is none.
func (round *raftlabRound) hangingNode() *raftlabPeer {
	for _, node := range round.nodes {
		if len(node.calls) > 0 && round.now()-node.calls[0].since > time.Second {
			return node
		}
	}
	return nil
}
