package raft

// Steps for a lab whose nodes have no timers. A test that is made of them sends the same messages each time,
// however busy the machine is.

import (
	"sync"
	"time"
)

// The calls that are under way, with the code that handles their replies.
var busy sync.WaitGroup

// The messages on applyCh that the tester has not yet handled.
var applying sync.WaitGroup

// do runs a step of a node, and waits for what follows from it.
func (c *cluster) do(i int, step func(rf *Raft)) {
	rf := c.nodes[i].(*Raft)
	rf.mu.Lock()
	step(rf)
	rf.mu.Unlock()
	c.settle()
}

// settle waits until all nodes have handled their calls, and have applied what is committed.
func (c *cluster) settle() {
	busy.Wait()
	for j := range c.nodes {
		for !c.isUpToDate(j) {
			time.Sleep(time.Millisecond)
		}
	}
	applying.Wait()
}

func (c *cluster) isUpToDate(i int) bool {
	rf := c.nodes[i].(*Raft)
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.lastApplied >= rf.commitIndex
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
