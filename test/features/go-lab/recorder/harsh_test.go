package raft

import (
	"fmt"
	"math/rand"
	"testing"
	"time"

	"standin/labrpc"
)

// Commands keep coming, and each leader is soon disconnected. The test never waits for the nodes.
func TestChangingLeaders2C(t *testing.T) {
	c := makeCluster(t, 3, false, false)
	away := 0
	for command := 1; command <= 100; command++ {
		time.Sleep(2 * heartbeat)
		for i, node := range c.nodes {
			if _, _, isLeader := node.Start(10*command + i); isLeader && c.isConnected[i] && rand.Intn(3) == 0 {
				c.connect(away)
				c.disconnect(i)
				away = i
			}
		}
	}
}

type listener struct{ handled map[int]int }

func (f *listener) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	f.handled[args.PrevLogIndex]++
	reply.Success = true
}

// Node 0 sends for two seconds, and then crashes. In virtual time, one goroutine runs at a time.
func TestCrashedCaller2C(t *testing.T) {
	net, receiver := labrpc.MakeNetwork(), &listener{map[int]int{}}
	end := net.MakeEnd("0-1")
	net.Connect("0-1", 1)
	net.Enable("0-1", true)
	net.AddServer(0, labrpc.MakeServer(receiver))
	net.AddServer(1, labrpc.MakeServer(receiver))
	open, answered := 0, 0
	for index := 0; index < 20; index++ {
		open++
		go func(index int) {
			if end.Call("Raft.AppendEntries", &AppendEntriesArgs{PrevLogIndex: index}, &AppendEntriesReply{}) {
				answered++
			}
			open--
		}(index)
		time.Sleep(100 * time.Millisecond)
	}
	net.Enable("0-1", false)
	net.DeleteServer(0)
	time.Sleep(100 * time.Millisecond)
	waiting, before := open, answered
	time.Sleep(31 * time.Second)
	repeated := 0
	for _, times := range receiver.handled {
		repeated += times - 1
	}
	fmt.Printf("%d waited; %d never returned, %d were answered, %d were repeated\n", waiting, open, answered-before, repeated)
}
