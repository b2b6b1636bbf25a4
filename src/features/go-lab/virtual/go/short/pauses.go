package labrpc

// Pauses a goroutine of a node before it locks or sends, while the others go on. Go's scheduler may do that at any
// time, so a correct Raft is only delayed.

import (
	"fmt"
	"path"
	"runtime"
	"strings"
	"time"
)

// This is long enough for an election.
const raftlabMaxPause = 3 * time.Second

type raftlabPauses struct {
	// A call of Start pauses before its lock or send with this number, counted from 1; 0 if none does.
	pauseInStart int
	// The next goroutine of these nodes that sends on applyCh pauses.
	pauseBeforeApply raftlabNodes
	// The lines that have locked or sent since the script began to wait for one.
	passedLines map[string]bool
	paused      []*raftlabPause
}

type raftlabPause struct {
	node *raftlabPeer
	// Such as "Start" or "goroutine".
	name    string
	resumed chan struct{}
	isOver  bool
}

func (round *raftlabRound) planPause(letter byte, value int) {
	runtime.RaftLabPauseHook = round.beforeLockOrSend
	switch letter {
	case 'B':
		round.pauseInStart = value
	case 'C':
		round.pauseBeforeApply = round.nodesOf(value)
	case 'F':
		round.passedLines = map[string]bool{}
		round.await(raftlabReachesLine, value, raftlabMessageWait)
	}
}

func (round *raftlabRound) beforeLockOrSend(pc uintptr, channel uintptr) {
	isPlanned := round.pauseInStart > 0 || round.pauseBeforeApply != 0 || round.awaited == raftlabReachesLine
	node := round.runningNode()
	if !isPlanned || node == nil {
		return
	}
	call := node.runningCall()
	// The script learns from GetState who leads, so that answer must not be late.
	if call.method == "GetState" || !round.isInRaft(raftlabFileAt(pc-1)) {
		return
	}
	call.locksAndSends++
	switch {
	case call.method == "Start" && call.locksAndSends == round.pauseInStart:
		round.pauseInStart = 0
		round.pause(node, "call of Start", channel, raftlabAccepts)
	case channel == node.applyCh && round.pauseBeforeApply.has(node.number):
		round.pauseBeforeApply = 0
		round.pause(node, "goroutine", channel, raftlabCommits)
	case round.awaited == raftlabReachesLine:
		// Each line counts once, so that a rare line is as likely as that of a ticker.
		if round.passedLines[round.runningLine()] = true; len(round.passedLines) >= round.awaitedTimes {
			round.awaitedTimes = 1
			round.pause(node, "goroutine", channel, raftlabReachesLine)
		}
	}
}

// Pauses the caller. A script that waits for `event` goes on, because the caller would have brought it.
func (round *raftlabRound) pause(node *raftlabPeer, name string, channel uintptr, event raftlabEvent) {
	action := "sends on a channel"
	if channel == 0 {
		action = "locks"
	} else if channel == node.applyCh {
		action = "sends on applyCh"
	}
	round.log("fault", "On node %d, a %s is paused before it %s at %s.", node.number, name, action, round.runningLine())
	pause := &raftlabPause{node: node, name: name, resumed: make(chan struct{})}
	round.paused = append(round.paused, pause)
	round.after(raftlabMaxPause, func() { round.resume(pause) })
	round.happen(event, node.number)
	<-pause.resumed
}

func (round *raftlabRound) resume(pause *raftlabPause) {
	if !pause.isOver && !pause.node.isDown {
		pause.isOver = true
		round.log("step", "The paused %s on node %d goes on.", pause.name, pause.node.number)
		close(pause.resumed)
	}
}

func (round *raftlabRound) endPauses() {
	for _, pause := range round.paused {
		round.resume(pause)
	}
	round.raftlabPauses, runtime.RaftLabPauseHook = raftlabPauses{}, nil
}

// The node of the calling goroutine; nil if it has none, or if that node is still being made.
func (round *raftlabRound) runningNode() *raftlabPeer {
	for _, node := range round.nodes {
		if node.process == runtime.RaftLabProcess() && node.raft != nil && !node.isDown {
			return node
		}
	}
	return nil
}

// Our call in which the calling goroutine is; one without a method if it is in none.
func (node *raftlabPeer) runningCall() *raftlabOpenCall {
	for _, call := range node.calls {
		if call.goroutine == runtime.RaftLabGoroutine() {
			return call
		}
	}
	return &raftlabOpenCall{}
}

// The innermost line of the student's Raft, such as "raft.go:12". A wrapper such as rf.lock() stands for its caller.
func (round *raftlabRound) runningLine() (line string) {
	var counters [16]uintptr
	frames := runtime.CallersFrames(counters[:runtime.Callers(0, counters[:])])
	for frame, hasMore := frames.Next(); hasMore; frame, hasMore = frames.Next() {
		if round.isInRaft(frame.File) {
			line = fmt.Sprintf("%s:%d", path.Base(frame.File), frame.Line)
			if name := strings.ToLower(path.Ext(frame.Function)); name != ".lock" && name != ".rlock" {
				break
			}
		}
	}
	return line
}

// labgob and the persister lock, too, but a pause there would only stop the whole node.
func (round *raftlabRound) isInRaft(file string) bool {
	return path.Dir(file) == path.Dir(raftlabFileAt(round.makeNode.Pointer())) && path.Base(file) != "persister.go"
}

func raftlabFileAt(pc uintptr) string {
	file, _ := runtime.FuncForPC(pc).FileLine(pc)
	return file
}
