package raft

// progress.test.ts copies this file into the lab. Each test switches on the bug that its name says, and fails.

import (
	"fmt"
	"testing"
	"time"
)

const never = time.Hour

// The election timeouts in which node 0 leads for good, however busy the machine is.
var steady = [3]time.Duration{100 * time.Millisecond, never, never}

// The election timeouts in which nodes 0 and 1 never start their elections together.
var inTurn = [3]time.Duration{200 * time.Millisecond, 300 * time.Millisecond, never}

func begin(t *testing.T, own [3]time.Duration) *cluster {
	broken, timeouts, resumeAfter = t.Name()[len("Test"):], own, 0
	snapshots, expected = map[string]int{}, map[int]int{}
	return makeCluster(t, 3, true, true)
}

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
		c.one(command)
	}
}

func (c *cluster) restart(i int) {
	c.crash(i)
	c.mu.Lock()
	expected[i] = snapshots[string(c.disks[i].ReadSnapshot())]
	c.mu.Unlock()
	c.start(i)
	c.connect(i)
}

// useSnapshots lets node 2 restart from a snapshot, fall behind one, and get an old one.
func useSnapshots(t *testing.T) {
	c := begin(t, steady)
	c.agree(101, 113)
	c.restart(2)
	c.one(114)
	c.disconnect(2)
	c.agree(115, 122)
	c.connect(2)
	c.one(123)
	rf := c.nodes[0].(*Raft)
	rf.mu.Lock()
	late, length := InstallSnapshotArgs{rf.currentTerm, 0, rf.start, rf.log[0].Term, rf.snapshot}, len(rf.log)
	rf.mu.Unlock()
	if length > 2*snapshotInterval {
		t.Fatalf("Log size too large")
	}
	rf.sendSnapshot(2, late)
	c.one(124)
}

func TestNoBug(t *testing.T)               { useSnapshots(t) }
func TestAppliesOwnSnapshot(t *testing.T)  { useSnapshots(t) }
func TestSaveErasesSnapshot(t *testing.T)  { useSnapshots(t) }
func TestInstallsOldSnapshot(t *testing.T) { useSnapshots(t) }
func TestRestartsAtZero(t *testing.T)      { useSnapshots(t) }
func TestNeverTrims(t *testing.T)          { useSnapshots(t) }
func TestNeverSendsSnapshot(t *testing.T)  { useSnapshots(t) }

func TestStartReturnsNext(t *testing.T)     { begin(t, steady).one(101) }
func TestNeverSendsEntries(t *testing.T)    { begin(t, steady).one(101) }
func TestFollowerNeverCommits(t *testing.T) { begin(t, steady).one(101) }
func TestNeverTimesOut(t *testing.T)        { begin(t, [3]time.Duration{never, never, never}).leader() }

func TestWaitsForAllVotes(t *testing.T) {
	c := begin(t, [3]time.Duration{300 * time.Millisecond, never, never})
	c.disconnect(2)
	c.leader()
}

func TestWaitsForAllCopies(t *testing.T) {
	c := begin(t, steady)
	c.one(101)
	c.disconnect(2)
	c.one(102)
}

func TestRefusalResetsTimer(t *testing.T) {
	c := begin(t, [3]time.Duration{100 * time.Millisecond, 900 * time.Millisecond, 200 * time.Millisecond})
	c.disconnect(2)
	c.one(101)
	c.disconnect(0)
	c.connect(2)
	c.leader()
}

func TestGoesBackByOne(t *testing.T) {
	c := begin(t, steady)
	c.hasSnapshot = false
	c.agree(101, 102)
	c.disconnect(2)
	for command := 103; command < 300; command++ {
		c.nodes[0].Start(command)
	}
	c.one(300)
	// As a new leader, node 0 begins at the end of its log.
	c.restart(0)
	c.connect(2)
	c.one(301)
}

func keepLeader(t *testing.T) {
	c := begin(t, inTurn)
	before, _ := c.nodes[c.leader()].GetState()
	time.Sleep(patience)
	if after, _ := c.nodes[0].GetState(); after != before {
		t.Fatalf("term changed too often")
	}
}

func TestSendsNoHeartbeats(t *testing.T) { keepLeader(t) }
func TestIgnoresHeartbeats(t *testing.T) { keepLeader(t) }
