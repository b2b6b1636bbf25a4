package raft

// snapshots.test.ts copies this file into the lab. Each test switches on the bug that its name says.

import (
	"fmt"
	"testing"
)

// The index of each snapshot by its data, and the last index that each node has applied.
var snapshots, expected = map[string]int{}, map[int]int{}

// checkOrder checks what a node applies, in the words of the lab's tester.
func (c *cluster) checkOrder(i int, m ApplyMsg) {
	if c.wrong != "" {
		return
	}
	if m.SnapshotValid {
		if snapshots[string(m.Snapshot)] != m.SnapshotIndex {
			c.wrong = fmt.Sprintf("server %d snapshot doesn't match m.SnapshotIndex", i)
		}
		expected[i] = m.SnapshotIndex
		return
	}
	if m.CommandIndex != expected[i]+1 {
		c.wrong = fmt.Sprintf("server %d apply out of order, expected index %d, got %d", i, expected[i]+1, m.CommandIndex)
	}
	expected[i] = m.CommandIndex
	if m.CommandIndex%snapshotInterval == 0 {
		snapshots[fmt.Sprint(m.Command)] = m.CommandIndex
	}
}

func (c *cluster) agree(first int, last int) {
	for command := first; command <= last; command++ {
		index, _, _ := c.nodes[0].Start(command)
		c.settle()
		c.lead(0)
		if !c.haveApplied(index, command) {
			c.t.Fatalf("one(%v) failed to reach agreement", command)
		}
	}
}

func (c *cluster) restart(i int) {
	c.crash(i)
	c.mu.Lock()
	expected[i] = snapshots[string(c.disks[i].ReadSnapshot())]
	c.mu.Unlock()
	c.start(i)
	c.connect(i)
	c.settle()
}

// begin switches the bug on, and lets node 0 lead.
func begin(t *testing.T) *cluster {
	broken, resumeAfter = t.Name()[len("Test"):], 0
	snapshots, expected = map[string]int{}, map[int]int{}
	c := makeCluster(t, 3, true, true)
	c.elect(0)
	return c
}

// useSnapshots lets node 2 restart from a snapshot, fall behind one, and get an old one.
func useSnapshots(t *testing.T) {
	c := begin(t)
	c.agree(101, 113)
	c.restart(2)
	c.agree(114, 114)
	c.disconnect(2)
	c.agree(115, 122)
	c.connect(2)
	c.agree(123, 123)
	rf := c.nodes[0].(*Raft)
	rf.mu.Lock()
	late, length := InstallSnapshotArgs{rf.currentTerm, 0, rf.start, rf.log[0].Term, rf.snapshot}, len(rf.log)
	rf.mu.Unlock()
	if length > 2*snapshotInterval {
		t.Fatalf("Log size too large")
	}
	rf.sendSnapshot(2, late)
	c.settle()
	c.agree(124, 124)
}

func TestNoBug(t *testing.T)               { useSnapshots(t) }
func TestAppliesOwnSnapshot(t *testing.T)  { useSnapshots(t) }
func TestSaveErasesSnapshot(t *testing.T)  { useSnapshots(t) }
func TestInstallsOldSnapshot(t *testing.T) { useSnapshots(t) }
func TestRestartsAtZero(t *testing.T)      { useSnapshots(t) }
func TestNeverTrims(t *testing.T)          { useSnapshots(t) }
func TestStartReturnsNext(t *testing.T)    { useSnapshots(t) }

func TestSnapshotIndexIsNotSaved(t *testing.T) {
	c := begin(t)
	c.agree(101, 112)
	for i := range c.nodes {
		c.restart(i)
	}
	c.elect(0)
	if last := c.nodes[0].(*Raft).last(); last != 12 {
		t.Fatalf("the log ends with entry %d", last)
	}
}

// The Raft is right. A tester that connects all nodes also connects the ends of a crashed one.
func TestLastRequestArrives(t *testing.T) {
	c := begin(t)
	c.agree(101, 101)
	c.crash(0)
	c.connect(0)
	last := AppendEntriesArgs{1, 0, 1, 1, []Entry{{1, 102}}, 1}
	for _, peer := range c.nodes[0].(*Raft).peers[1:] {
		peer.Call("Raft.AppendEntries", &last, &AppendEntriesReply{})
	}
	c.restart(0)
	c.elect(1)
	c.nodes[1].Start(103)
	c.lead(1)
	t.Fatalf("apply error: server 0 apply out of order 2")
}

func TestLeaderTimesOut(t *testing.T) {
	c := begin(t)
	for round := 0; round < 5; round++ {
		c.elect(0)
	}
	t.Fatalf("term changed too often")
}

func TestKeepsConflictingTail(t *testing.T) {
	c := begin(t)
	c.disconnect(0)
	old := c.nodes[0].(*Raft)
	for command := 201; command <= 212; command++ {
		old.Start(command)
	}
	c.settle()
	c.elect(1)
	for command := 301; command <= 310; command++ {
		c.nodes[1].Start(command)
		c.settle()
	}
	c.lead(1)
	c.connect(0)
	c.lead(1)
	if old.start == 10 && old.last() > 10 {
		t.Fatalf("entries of an older term follow the snapshot")
	}
}
