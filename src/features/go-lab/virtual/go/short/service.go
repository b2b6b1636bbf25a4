package labrpc

// The service on top of each node of the short test, and the violations that it can see. It asks no more of a Raft
// than the student's own tester does.

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"os"
	"reflect"
	"runtime"
)

// How the student's tester uses a Raft; short/tester-contract.ts explains the fields.
var raftlabContract struct {
	buffer                                  int
	asksToInstall, isStrict, snapshotsAside bool
}

func init() {
	contract := &raftlabContract
	fmt.Sscan(os.Getenv("RAFTLAB_CONTRACT"), &contract.buffer, &contract.asksToInstall, &contract.isStrict, &contract.snapshotsAside)
}

// What the nodes have shown so far.
type raftlabLedger struct {
	commands int
	// The leader of each term.
	leaders    map[int]int
	newestTerm int
	// The command of each entry, and the node that has applied it first.
	committed     []interface{}
	firstAppliers []int
	// The commands that Start has accepted.
	started map[string]raftlabStarted
	// Is 0 if the service takes no snapshots.
	snapshotEvery int
	// The failure in the words of the course's tester. Some rules look for a cause only after these.
	complaint string
}

// The index that Start has returned on a node.
type raftlabStarted struct{ node, index int }

func (round *raftlabRound) noteStart(node *raftlabPeer, command string, results []reflect.Value) {
	isAccepted := len(results) == 3 && results[0].Kind() == reflect.Int && results[2].Interface() == true
	if !isAccepted {
		return
	}
	round.started[command] = raftlabStarted{node.number, int(results[0].Int())}
	// The command may be applied before Start returns.
	for at, each := range round.committed {
		if each == command {
			round.checkIndex(round.firstAppliers[at], at+1, command)
		}
	}
}

// The tester looks for a command at the index that Start has returned. No command is submitted twice.
func (round *raftlabRound) checkIndex(node int, index int, command interface{}) {
	text, _ := command.(string)
	if started, isKnown := round.started[text]; isKnown && started.index != index {
		round.failApplying("wrongIndex", node, index, command, "but Start on node %d returned index %d for it", started.node, started.index)
	}
}

func (round *raftlabRound) failApplying(kind string, node int, index int, command interface{}, format string, values ...interface{}) {
	text := fmt.Sprintf("Node %d applies %s as entry %d, %s.", node, raftlabCommandName(command), index, fmt.Sprintf(format, values...))
	round.failWithAct(kind, text, raftlabActFields(node, "applies", index, command))
}

func (round *raftlabRound) noteLeader(node *raftlabPeer) {
	if other, isKnown := round.leaders[node.term]; isKnown {
		if other != node.number {
			round.fail("twoLeaders", "Node %d leads term %d, which node %d has won.", node.number, node.term, other)
		}
		return
	}
	round.leaders[node.term] = node.number
	round.logAct("step", node.number, "leads", node.term, "")
	if node.term >= round.newestTerm {
		round.newestTerm = node.term
		round.rankFirst(node.number)
		round.happen(raftlabWins, node.number)
	}
}

func (round *raftlabRound) applier(node *raftlabPeer, applyCh reflect.Value) {
	for !node.isDown && !round.isOver {
		message, isOpen := applyCh.Recv()
		if !isOpen {
			return
		}
		RaftLabApply(node.number, message.Interface(), applyCh.Interface())
		if raftlabFieldOf(message, "SnapshotValid") == true {
			round.install(node, message)
		} else if index, isCommand := raftlabCommandIndexIn(message); isCommand {
			round.apply(node, index, raftlabFieldOf(message, "Command"))
			node.hasSentUnknown = false
		} else if !message.IsZero() {
			node.hasSentUnknown = true
		}
		if round.awaited == raftlabAllApplied && round.haveApplied(len(round.committed), round.withLeader()) {
			round.happen(raftlabAllApplied, node.number)
		}
	}
}

// Before 2018, ApplyMsg has the fields Index, Command and UseSnapshot. The recorder reads both forms in the same way.
func raftlabCommandIndexIn(message reflect.Value) (index int, isCommand bool) {
	if isValid := raftlabFieldOf(message, "CommandValid"); isValid != nil {
		index, _ = raftlabFieldOf(message, "CommandIndex").(int)
		return index, isValid == true
	}
	index, hasIndex := raftlabFieldOf(message, "Index").(int)
	return index, hasIndex && raftlabFieldOf(message, "UseSnapshot") != true
}

func (round *raftlabRound) complain(format string, values ...interface{}) {
	if !round.isOver {
		round.complaint = " (" + fmt.Sprintf(format, values...) + ")"
	}
}

// Nil if the message has no such field.
func raftlabFieldOf(message reflect.Value, name string) interface{} {
	if field := message.FieldByName(name); field.IsValid() {
		return field.Interface()
	}
	return nil
}

func (round *raftlabRound) apply(node *raftlabPeer, index int, command interface{}) {
	isStrict := raftlabContract.isStrict && round.snapshotEvery > 0
	skipsEntries := index > node.highest+1
	if skipsEntries || isStrict && index != node.applied+1 {
		// A student's own tester may count such a message as a no-op entry, or as a snapshot.
		if node.hasSentUnknown && index > node.applied {
			round.giveUp("your Raft applies a message that is neither a command nor a snapshot")
		}
		round.complain("server %d apply out of order %d", node.number, index)
		text := fmt.Sprintf("Node %d applies entry %d, but entry %d is next.", node.number, index, node.applied+1)
		round.failWithAct("outOfOrder", text, raftlabActFields(node.number, "applies", index, command))
		return
	}
	isRepeated := index <= node.applied
	// The tester of 2021 does not look at such an entry if it takes snapshots.
	if index < 1 || isRepeated && round.snapshotEvery > 0 {
		return
	}
	if index <= len(round.committed) && !reflect.DeepEqual(round.committed[index-1], command) {
		other, first := round.firstAppliers[index-1], round.committed[index-1]
		round.failApplying("twoCommands", node.number, index, command, "where node %d has applied %v", other, raftlabCommandName(first))
		return
	}
	if isRepeated {
		return
	}
	node.reach(index)
	if index > len(round.committed) {
		round.committed, round.firstAppliers = append(round.committed, command), append(round.firstAppliers, node.number)
		round.checkIndex(node.number, index, command)
		round.logAct("step", node.number, "applies", index, command)
		round.happen(raftlabCommits, node.number)
	}
	if round.snapshotEvery == 0 || index%round.snapshotEvery != 0 || node.isDown {
		return
	}
	if raftlabContract.snapshotsAside {
		go round.takeSnapshot(node, index)
	} else {
		round.takeSnapshot(node, index)
	}
}

func (node *raftlabPeer) reach(index int) {
	node.applied = index
	if index > node.highest {
		node.highest = index
	}
}

// Some students read the tester's snapshots, so ours have the same form: the index, and the commands from 0 on.
func (round *raftlabRound) takeSnapshot(node *raftlabPeer, index int) {
	<-node.made
	raft, canSnapshot := node.raft.(interface{ Snapshot(int, []byte) })
	if !canSnapshot {
		round.giveUp("your Snapshot has other types than the lab's")
	}
	var state bytes.Buffer
	runtime.RaftLabAside(func() {
		encoder := gob.NewEncoder(&state)
		encoder.Encode(index)
		encoder.Encode(append([]interface{}{nil}, round.committed[:index]...))
	})
	round.logAct("step", node.number, "snapshots", index, "")
	round.watch(node, "Snapshot", func() { raft.Snapshot(index, state.Bytes()) })
}

func (round *raftlabRound) install(node *raftlabPeer, message reflect.Value) {
	if round.snapshotEvery == 0 {
		return
	}
	state, _ := raftlabFieldOf(message, "Snapshot").([]byte)
	index, _ := raftlabFieldOf(message, "SnapshotIndex").(int)
	term, _ := raftlabFieldOf(message, "SnapshotTerm").(int)
	if raftlabContract.asksToInstall && !round.mayInstall(node, term, index, state) {
		return
	}
	switch taken, isKnown := round.indexIn(state); {
	case !isKnown:
		round.complain("snapshot doesn't match")
		round.fail("wrongSnapshot", "Node %d applies a snapshot of %d bytes that no service has taken.", node.number, len(state))
	case taken != index:
		round.complain("snapshot doesn't match")
		round.fail("wrongSnapshot", "Node %d applies the snapshot up to entry %d, but calls it entry %d.", node.number, taken, index)
	default:
		round.logAct("step", node.number, "installs", index, "")
		node.reach(index)
	}
}

func (round *raftlabRound) mayInstall(node *raftlabPeer, term int, index int, state []byte) (isInstalled bool) {
	<-node.made
	raft, canBeAsked := node.raft.(interface{ CondInstallSnapshot(int, int, []byte) bool })
	if !canBeAsked {
		round.giveUp("your CondInstallSnapshot has other types than the lab's")
	}
	round.watch(node, "CondInstallSnapshot", func() { isInstalled = raft.CondInstallSnapshot(term, index, state) })
	return isInstalled
}

// A service begins its life with the snapshot on its disk.
func (round *raftlabRound) restore(node *raftlabPeer) {
	disk, canSnapshot := node.disk.Interface().(interface{ ReadSnapshot() []byte })
	if !canSnapshot || round.snapshotEvery == 0 || len(disk.ReadSnapshot()) == 0 {
		return
	}
	switch index, isKnown := round.indexIn(disk.ReadSnapshot()); {
	case !raftlabContract.isStrict:
		// The tester of 2021 never reads the disk, so a Raft may keep its snapshot in any form.
		node.highest = len(round.committed)
	case isKnown:
		node.reach(index)
	default:
		round.fail("wrongSnapshot", "Node %d has saved a snapshot that no service has taken.", node.number)
	}
}

// Decodes as much as the tester: one number until 2021, and later the commands, too. Some Rafts add data of their
// own behind them.
func (round *raftlabRound) indexIn(snapshot []byte) (index int, isKnown bool) {
	var err error
	runtime.RaftLabAside(func() {
		decoder := gob.NewDecoder(bytes.NewReader(snapshot))
		if err = decoder.Decode(&index); err == nil && raftlabContract.isStrict {
			err = decoder.Decode(new([]interface{}))
		}
	})
	return index, err == nil && index >= 0 && index <= len(round.committed)
}

// The running nodes that the newest leader reaches.
func (round *raftlabRound) withLeader() (nodes raftlabNodes) {
	for _, node := range round.nodes {
		if !node.isDown && !round.links[round.ranks[0]][node.number].requests.isBlocked() {
			nodes |= 1 << node.number
		}
	}
	return nodes
}

func (round *raftlabRound) haveApplied(index int, nodes raftlabNodes) bool {
	for _, node := range round.nodes {
		if nodes.has(node.number) && node.applied < index {
			return false
		}
	}
	return true
}
