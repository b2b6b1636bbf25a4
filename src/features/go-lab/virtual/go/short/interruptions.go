package labrpc

// Two faults that come in the middle of a node's work. Each waits for its moment, and does nothing without it.

import (
	"fmt"
	"path"
	"runtime"
	"time"
)

// When a node has saved, and the calls that led there, with the outermost first.
type raftlabSaving struct {
	time  time.Duration
	stack []string
}

func init() {
	raftlabBeforeSave = func(disk interface{}) {
		if round := raftlabPlaying; round != nil && round.awaited == raftlabSavesAgain {
			round.eachNode(round.allNodes(), func(node *raftlabPeer) {
				if node.disk.Interface() == disk && !node.isDown {
					round.beforeSave(node)
				}
			})
		}
	}
}

// Each save is atomic, but two saves in a row are not.
func (round *raftlabRound) beforeSave(node *raftlabPeer) {
	last, next := node.saving, raftlabSaving{round.now(), raftlabOwnStack()}
	node.saving = next
	first, second := raftlabParting(last.stack, next.stack)
	if first == second || next.time > last.time+time.Millisecond {
		return
	}
	if round.awaitedTimes--; round.awaitedTimes <= 0 {
		round.log("fault", "Node %d crashes between its saves at %s and %s, and restarts.", node.number, first, second)
		round.restartFromWithin(node)
	}
}

// The places in the lab's code, such as "raft.go:12".
func raftlabOwnStack() (stack []string) {
	var counters [32]uintptr
	frames := runtime.CallersFrames(counters[:runtime.Callers(0, counters[:])])
	for frame, hasMore := frames.Next(); hasMore; frame, hasMore = frames.Next() {
		if folder := path.Base(path.Dir(frame.File)); folder != "labrpc" && folder != "reflect" && folder != "runtime" {
			stack = append([]string{fmt.Sprintf("%s:%d", path.Base(frame.File), frame.Line)}, stack...)
		}
	}
	return stack
}

// The first places in which two stacks differ; empty ones if they do not.
func raftlabParting(one []string, other []string) (string, string) {
	for at := 0; at < len(one) && at < len(other); at++ {
		if one[at] != other[at] {
			return one[at], other[at]
		}
	}
	return "", ""
}

// The caller is a goroutine of the node, so it never runs again.
func (round *raftlabRound) restartFromWithin(node *raftlabPeer) {
	round.crash(node)
	round.start(node.number, node)
	round.recordLinks()
	round.subject = node.number
	round.goOn()
	select {}
}

// The held messages reach a node after its request to one peer, perhaps before it has made that to the next.
func (round *raftlabRound) interruptSender(sent *raftlabRPC) {
	if round.awaited != raftlabRequests || !round.senders.has(sent.from.number) {
		return
	}
	var kept []*raftlabRPC
	for _, rpc := range round.held {
		if rpc.addressee() == sent.from {
			raftlabWithin(round.process, func() { go rpc.arrive() })
		} else {
			kept = append(kept, rpc)
		}
	}
	if len(kept) == len(round.held) {
		return
	}
	round.held, round.subject = kept, sent.from.number
	round.log("step", "The late messages reach node %d just as it sends %s.", sent.from.number, sent.method)
	round.stopWaiting()
	round.await(raftlabNoEvent, 1, time.Millisecond)
}
