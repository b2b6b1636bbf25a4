package raft

// replication.test.ts copies this file into the lab, and adds a test for each bug that calls play.

import "testing"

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
