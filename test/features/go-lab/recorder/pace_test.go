package kvraft

import (
	"fmt"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"standin/kvtest"
	"standin/labrpc"
	"standin/raft"
)

// work starts three clients, which count their operations until they are stopped.
func work(t *testing.T, count *int32, stop *int32) {
	c := kvtest.MakeCluster(t, startServer)
	makeClerk(c.Ends(-1)).Get("k")
	for i := 0; i < 3; i++ {
		go func(ck *Clerk) {
			for atomic.LoadInt32(stop) == 0 {
				ck.Get("k")
				atomic.AddInt32(count, 1)
			}
		}(makeClerk(c.Ends(-1)))
	}
}

func TestSleeps(t *testing.T) {
	var count, stop int32
	work(t, &count, &stop)
	time.Sleep(3 * time.Second)
	fmt.Println("count", atomic.LoadInt32(&count))
}

func TestWakes(t *testing.T) {
	var count, stop int32
	work(t, &count, &stop)
	time.Sleep(time.Second)
	before := atomic.LoadInt32(&count)
	<-time.After(100 * time.Millisecond)
	fmt.Println("count", atomic.LoadInt32(&count)-before)
}

func TestCounts(t *testing.T) {
	var count, stop int32
	work(t, &count, &stop)
	time.Sleep(200 * time.Millisecond)
	fmt.Println("count", atomic.LoadInt32(&count))
	if count < 1 {
		t.Fatal("too few")
	}
}

// No node leads during the first 50 ms.
func spinGet(t *testing.T) {
	ends, count := kvtest.MakeCluster(t, startServer).Ends(-1), 0
	for begin := time.Now(); time.Since(begin) < 50*time.Millisecond; count++ {
		ends[count%3].Call("Server.Serve", &Order{}, &Receipt{})
	}
	fmt.Println("count", count)
}

func TestSpins(t *testing.T) {
	for {
		spinGet(t)
		return
	}
}

func TestSpinsWithoutRounds(t *testing.T) {
	spinGet(t)
}

// The service reads a closed channel in each form. Before that, it may get one message without a flag.
func TestClosed(t *testing.T) {
	kvtest.MakeCluster(t, func(ends []*labrpc.ClientEnd, me int, disk *raft.Persister) (interface{}, *raft.Raft) {
		applyCh := make(chan raft.ApplyMsg, 1)
		node := raft.Make(ends, me, disk, applyCh)
		if os.Getenv("KV_BUG") == "no flag" {
			applyCh <- raft.ApplyMsg{CommandIndex: 1}
		}
		close(applyCh)
		first, isOpen := <-applyCh
		second := <-applyCh
		select {
		case third := <-applyCh:
			t.Log(first, isOpen, second, third)
		}
		return node, node
	})
	time.Sleep(time.Second)
	t.Fatal("the test ends")
}
