package shardkv

import (
	"fmt"
	"math/rand"
	"testing"
	"time"

	"standin/labrpc"
	"standin/raft"
)

type group struct {
	t       *testing.T
	net     *labrpc.Network
	names   []string
	servers [3]*Server
	disks   [3]*raft.Persister
}

func makeGroup(t *testing.T, net *labrpc.Network, names ...string) *group {
	g := &group{t: t, net: net, names: names}
	for i := range names {
		g.disks[i] = raft.MakePersister()
		g.start(i)
	}
	return g
}

func (g *group) ends() (ends []*labrpc.ClientEnd) {
	for _, server := range g.names {
		name := fmt.Sprint(rand.Int())
		ends = append(ends, g.net.MakeEnd(name))
		g.net.Connect(name, server)
		g.net.Enable(name, true)
	}
	return ends
}

func (g *group) start(i int) {
	g.servers[i] = startServer(g.ends(), i, g.disks[i])
	g.net.AddServer(g.names[i], labrpc.MakeServer(g.servers[i]))
}

func (g *group) restart(i int) {
	g.net.DeleteServer(g.names[i])
	g.servers[i].Kill()
	g.disks[i] = g.disks[i].Copy()
	g.start(i)
}

// put asks the servers in a random order, as the lab's clients do, until all have the key.
func (g *group) put(key string) {
	ends := g.ends()
	op := Op{key, map[string]int{"a": 1}}
	for begin := time.Now(); time.Since(begin) < 20*time.Second; time.Sleep(20 * time.Millisecond) {
		stored := 0
		for _, i := range rand.Perm(len(ends)) {
			reply := Reply{}
			if ends[i].Call("Server.Put", &op, &reply) && reply.Err == "OK" {
				stored++
			}
		}
		if stored == len(ends) {
			return
		}
	}
	g.t.Fatalf("%s is not stored", key)
}

// The service is at fault, but the words are those of the Raft lab's tester.
func TestComplaint(t *testing.T) {
	net := labrpc.MakeNetwork()
	net.Reliable(true)
	makeGroup(t, net, "server-100-0", "server-100-1", "server-100-2").put("first")
	time.Sleep(1500 * time.Millisecond)
	t.Fatalf("one(1) failed to reach agreement")
}

// secondGroup makes two groups, so that the stacks have the nodes of both.
func secondGroup(t *testing.T) *group {
	net := labrpc.MakeNetwork()
	net.Reliable(true)
	makeGroup(t, net, "server-100-0", "server-100-1", "server-100-2")
	return makeGroup(t, net, "server-101-0", "server-101-1", "server-101-2")
}

// repeat calls each server again and again, for a minute.
func (g *group) repeat(call func(s *Server)) {
	for i := 0; i < 3000; i++ {
		call(g.servers[i%3])
		time.Sleep(20 * time.Millisecond)
	}
}

func TestPut(t *testing.T) {
	secondGroup(t).put("first")
}

func TestSkipped(t *testing.T) {
	net := labrpc.MakeNetwork()
	net.Reliable(true)
	g := makeGroup(t, net, "server-100-0", "server-100-1", "server-100-2")
	g.put("first")
	// No client waits for this command, so one node may skip it.
	for i, isLeader := 0, false; !isLeader; i++ {
		_, _, isLeader = g.servers[i%3].Start(Op{Key: "second"})
	}
	g.put("third")
	t.Fatalf("a value is wrong")
}

func TestFlood(t *testing.T) {
	g := secondGroup(t)
	for _, s := range g.servers {
		go s.Flood()
	}
	g.repeat(func(s *Server) { s.GetState() })
}

func TestAwait(t *testing.T) {
	secondGroup(t).repeat(func(s *Server) { s.Await() })
}

func TestGroups(t *testing.T) {
	net := labrpc.MakeNetwork()
	net.Reliable(true)
	groups := []*group{
		makeGroup(t, net, "ctlr-x", "ctlr-7", "ctlr-y"),
		makeGroup(t, net, "server-100-0", "server-100-1", "server-100-2"),
		makeGroup(t, net, "server-101-0", "server-101-1", "server-101-2"),
	}
	for at, g := range groups {
		g.put(fmt.Sprint("first", at))
		g.restart(at)
		g.put(fmt.Sprint("second", at))
	}
}
