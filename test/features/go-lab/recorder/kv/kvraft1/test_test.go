package kvraft

import (
	"fmt"
	"os"
	"testing"
	"time"

	"standin/kvtest"
	_ "standin/labrpc"
)

func TestPuts4B(t *testing.T) {
	ck := &Clerk{ends: kvtest.MakeCluster(t, startServer).Ends(-1)}
	// Go ends a test that hangs in this way. No call of Fatal records the stacks then.
	defer time.AfterFunc(13*time.Second, func() { panic("test timed out after 13s") }).Stop()
	isRefused := false
	for version := 0; version < 20; version++ {
		ck.isDeaf = version == 10
		isRefused = ck.Put("k", fmt.Sprint("v", version), version) == "ErrVersion" || isRefused
		ck.Get("k")
	}
	if isRefused || os.Getenv("KV_COMPLAINT") != "" {
		t.Fatal("history is not linearizable")
	}
}

// The old leader learns of the new term, but nothing is committed at the index of its entry.
func TestHealing4B(t *testing.T) {
	c := kvtest.MakeCluster(t, startServer)
	(&Clerk{ends: c.Ends(-1)}).Put("k", "a", 0)
	leader := c.Leader()
	few := &Clerk{ends: c.Ends(leader), leader: leader}
	many := &Clerk{ends: c.Ends(-1)}
	c.Isolate(leader)
	go few.ends[leader].Call("Server.Serve", &Args{Key: "k"}, &Reply{})
	time.Sleep(10 * time.Millisecond)
	hasReturned := kvtest.Returns(func() { few.Put("k", "b", 1) }, func() {
		many.Get("k")
		c.Isolate(-2)
	})
	if !hasReturned {
		t.Fatalf("Put did not complete")
	}
}
