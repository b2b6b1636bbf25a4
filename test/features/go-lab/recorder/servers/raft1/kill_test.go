package raft

import (
	"testing"
	"time"
)

// This test is for virtual time alone.
func TestKill(t *testing.T) {
	c := makeCluster(t, 3, true, false)
	c.one(1)
	c.stop()
	before := pulse
	time.Sleep(time.Second)
	if before == 0 || pulse != before {
		t.Fatalf("the pulse was %d at the kill, and is %d now", before, pulse)
	}
	if term, _ := c.nodes[0].GetState(); term != 0 {
		t.Fatalf("a killed node answers")
	}
}
