package raft

// replication.test.ts copies this file into the lab, and adds a test for each bug that calls play. The nodes
// have no timers there, so each test sends the same messages in the same order, however busy the machine is.

import (
	"sync"
	"testing"
	"time"
)

// The calls that are under way, with the code that handles their replies.
var busy sync.WaitGroup

// do runs a step of a node, and waits until all nodes have handled and applied what follows from it.
func (c *cluster) do(i int, step func(rf *Raft)) {
	rf := c.nodes[i].(*Raft)
	rf.mu.Lock()
	step(rf)
	rf.mu.Unlock()
	busy.Wait()
	for j := range c.nodes {
		for !c.isUpToDate(j) {
			time.Sleep(time.Millisecond)
		}
	}
}

func (c *cluster) isUpToDate(i int) bool {
	rf := c.nodes[i].(*Raft)
	rf.mu.Lock()
	defer rf.mu.Unlock()
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.applied[i]) >= rf.commitIndex
}

// lead lets the node send its entries, and then the commitIndex. A leader may have to step back first.
func (c *cluster) lead(i int, commands ...int) {
	for round := 0; round < 4; round++ {
		c.do(i, func(rf *Raft) {
			if rf.role != leader {
				return
			}
			for _, command := range commands {
				rf.log = append(rf.log[:len(rf.log):len(rf.log)], Entry{rf.currentTerm, command})
			}
			commands = nil
			rf.sendAll()
		})
	}
}

func (c *cluster) elect(i int) {
	c.do(i, (*Raft).elect)
	c.lead(i)
}

// resend sends a request of the leader that could have been under way for a while.
func (c *cluster) resend(from int, to int, prev int, count int) {
	c.do(from, func(rf *Raft) {
		if rf.role != leader || prev+count > rf.last() {
			return
		}
		entries := rf.log[prev+1 : prev+1+count]
		args := AppendEntriesArgs{rf.currentTerm, rf.me, prev, rf.termAt(prev), entries, rf.commitIndex}
		rf.peers[to].Call("Raft.AppendEntries", &args, &AppendEntriesReply{})
	})
}

// play leads three nodes through every case of AppendEntries and RequestVote. It always fails, because
// hints are given only for a failed test.
func play(t *testing.T) {
	broken = t.Name()[len("Test"):]
	c := makeCluster(t, 3, true, false)
	c.elect(0)
	c.lead(0, 101, 102)
	c.resend(0, 1, 0, 1)
	c.disconnect(2)
	c.lead(0, 103)

	// Node 0 gets two entries that are never committed. Node 2 lacks an entry, and must lose its election.
	c.disconnect(0)
	c.lead(0, 104, 105)
	c.connect(2)
	c.elect(2)
	c.elect(1)
	c.lead(1, 106)
	c.connect(0)
	c.resend(1, 0, 3, 0)
	c.resend(1, 0, 4, 0)

	// Node 0 has the longer log, and node 2 has the newer one.
	c.disconnect(1)
	c.elect(0)
	c.elect(2)
	c.elect(2)
	c.lead(2, 107)
	if broken == "RestartsWithoutLog" {
		c.crash(2)
		c.start(2)
		c.connect(2)
	}
	c.elect(2)
	t.Fatalf("the script has ended")
}
