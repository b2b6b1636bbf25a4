package raft

// stalls.ts copies this file into the lab. Each test switches on the bug that its name says, and fails.

import (
	"testing"
	"time"
)

const never = time.Hour

// The election timeouts in which node 0 leads for good, however busy the machine is.
var steady = [3]time.Duration{100 * time.Millisecond, never, never}

// The election timeouts in which nodes 0 and 1 never start their elections together.
var inTurn = [3]time.Duration{200 * time.Millisecond, 300 * time.Millisecond, never}

func begin(t *testing.T, own [3]time.Duration) *cluster {
	broken, timeouts = t.Name()[len("Test"):], own
	return makeCluster(t, 3, true, true)
}

func (c *cluster) agree(first int, last int) {
	for command := first; command <= last; command++ {
		c.one(command)
	}
}

func TestNeverSendsSnapshot(t *testing.T) {
	c := begin(t, steady)
	c.disconnect(2)
	c.agree(101, 112)
	c.connect(2)
	c.one(113)
}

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
	c.crash(0)
	c.start(0)
	c.connect(0)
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
