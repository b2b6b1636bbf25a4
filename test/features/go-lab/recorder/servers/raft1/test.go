package raft

import (
	"fmt"
	"math/rand"
	"os"
	"path/filepath"
	"strconv"

	"standin/labrpc"
	"standin/tester1"
	"standin/tester1/sockrpc"
)

// remote is a node in a process of its own. It also has the methods that this node calls in the test.
type remote struct {
	*tester.Process
	c    *cluster
	ends map[string]*labrpc.ClientEnd
}

func (r *remote) Start(command interface{}) (int, int, bool) {
	started := Started{}
	r.RPCMarshall("Server.Start", &ApplyMsg{Command: command}, &started)
	return started.Index, started.Term, started.IsLeader
}

func (r *remote) GetState() (int, bool) {
	started := Started{}
	r.RPCMarshall("Server.GetState", true, &started)
	return started.Term, started.IsLeader
}

func (r *remote) Forward(letter *tester.Letter, reply *tester.Letter) {
	reply.Text, reply.Ok = r.ends[letter.End].Forward(letter.Method, letter.Text)
}

func (r *remote) Note(applied *Applied, _ *bool) {
	r.c.note(applied.Node, applied.Message)
}

func (c *cluster) run(i int, ends []*labrpc.ClientEnd) (node, *labrpc.Server) {
	r := &remote{c: c, ends: map[string]*labrpc.ClientEnd{}}
	for j, end := range ends {
		r.ends[c.ends[i][j]] = end
	}
	path := filepath.Join(os.TempDir(), fmt.Sprint("standin-", rand.Int31(), "-"))
	defer sockrpc.Listen(path, func(string) interface{} { return r }).Close()
	limit := "-1"
	if c.hasSnapshot {
		limit = "1"
	}
	disk := tester.Disk{State: c.disks[i].ReadRaftState(), Snapshot: c.disks[i].ReadSnapshot()}
	r.Process = tester.Start("raft1d", limit, path, strconv.Itoa(i), c.ends[i], disk)
	server := labrpc.MakeServer(nil)
	server.SetDispatch(r.RPC)
	return r, server
}

func (c *cluster) kill(i int) {
	r := c.nodes[i].(*remote)
	disk := tester.Disk{}
	if r.RPCMarshall("Server.Save", true, &disk) {
		c.disks[i] = &Persister{state: disk.State, snapshot: disk.Snapshot}
		r.Kill()
	}
}
