package kvraft

import (
	"os"
	"testing"
	"time"

	"standin/kvtest"
	_ "standin/labrpc"
)

// The second Append is entry 2, so a snapshot has it when the clerk tries again.
func retry(t *testing.T, mishap func(c *kvtest.Cluster)) {
	c := kvtest.MakeCluster(t, startServer)
	ck := makeClerk(c.Ends(-1))
	ck.Append("k", "a;")
	ck.mishap = func() { mishap(c) }
	ck.Append("k", "b;")
	if value := ck.Get("k"); value != "a;b;" {
		t.Fatalf("get wrong value %v", value)
	}
	if complaint := os.Getenv("KV_COMPLAINT"); complaint != "" {
		t.Fatal(complaint)
	}
}

func TestRetry4A(t *testing.T) {
	retry(t, func(*kvtest.Cluster) {})
}

func TestRetryAfterRestart4B(t *testing.T) {
	retry(t, func(c *kvtest.Cluster) {
		time.Sleep(300 * time.Millisecond)
		c.Restart()
	})
}

// isolate cuts the leader off with one clerk. The other clerk is with the majority.
func isolate(t *testing.T) (c *kvtest.Cluster, few *Clerk, many *Clerk) {
	c = kvtest.MakeCluster(t, startServer)
	many = makeClerk(c.Ends(-1))
	many.Append("k", "a;")
	many.Get("k")
	leader := c.Leader()
	few = makeClerk(c.Ends(leader))
	few.leader = leader
	c.Isolate(leader)
	return c, few, many
}

func TestMinority4A(t *testing.T) {
	_, few, _ := isolate(t)
	if kvtest.Returns(func() { few.Get("k") }, func() {}) {
		t.Fatalf("Get in minority completed")
	}
}

func TestStaleRead4A(t *testing.T) {
	c, few, many := isolate(t)
	many.Append("k", "b;")
	value := ""
	kvtest.Returns(func() { value = few.Get("k") }, func() {
		time.Sleep(time.Second)
		c.Isolate(-2)
	})
	if value != "a;b;" {
		t.Fatalf("history is not linearizable")
	}
}

func TestLostWrite4A(t *testing.T) {
	c, few, many := isolate(t)
	kvtest.Returns(func() { few.Append("k", "b;") }, func() {
		many.Get("k")
		time.Sleep(time.Second)
		c.Isolate(-2)
	})
	if value := many.Get("k"); value != "a;b;" {
		t.Fatalf("0 missing element b; in Append result %v", value)
	}
}

// A follower needs a snapshot to catch up. The test fails whatever happens, so that it has a diagnosis.
func TestLaggard4B(t *testing.T) {
	c := kvtest.MakeCluster(t, startServer)
	ck := makeClerk(c.Ends(-1))
	for round, laggard := 0, -2; round < 6; round++ {
		c.Isolate(laggard)
		ck.Append("k", "a;")
		if time.Sleep(50 * time.Millisecond); round == 0 {
			laggard = (c.Leader() + 1) % 3
		} else if round == 3 {
			laggard = -2
		}
	}
	time.Sleep(500 * time.Millisecond)
	t.Fatal("history is not linearizable")
}
