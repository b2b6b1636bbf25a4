package raft

import (
	"fmt"
	"net"
	"net/rpc"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	"standin/labrpc"
)

// Each node runs in a process of its own. A call first goes to the process of the test. There it passes
// through the network, and then it goes to the process of the other node.

// Disk is what a node has saved.
type Disk struct {
	State    []byte
	Snapshot []byte
}

// Letter is a call between two processes, or its reply.
type Letter struct {
	End    string
	Method string
	Text   []byte
	Ok     bool
}

// Started is the answer of a node to Start and to GetState.
type Started struct {
	Index    int
	Term     int
	IsLeader bool
}

// Applied is a message that a node has applied.
type Applied struct {
	Node    int
	Message ApplyMsg
}

func listen(path string, name string, receiver interface{}) {
	server := rpc.NewServer()
	if err := server.RegisterName(name, receiver); err != nil {
		panic(err)
	}
	listener, err := net.Listen("unix", path)
	if err != nil {
		panic(err)
	}
	go server.Accept(listener)
}

func dial(path string) *rpc.Client {
	for begin := time.Now(); ; time.Sleep(time.Millisecond) {
		client, err := rpc.Dial("unix", path)
		if err == nil {
			return client
		}
		if time.Since(begin) > patience {
			panic(err)
		}
	}
}

// Tester has the methods that the nodes call in the process of the test.
type Tester struct {
	c    *cluster
	mu   sync.Mutex
	ends map[string]*labrpc.ClientEnd
}

// Load returns what a node had saved before it crashed.
func (t *Tester) Load(node int, disk *Disk) error {
	*disk = Disk{t.c.disks[node].ReadRaftState(), t.c.disks[node].ReadSnapshot()}
	return nil
}

// Forward sends a call of a node through the network.
func (t *Tester) Forward(letter Letter, reply *Letter) error {
	t.mu.Lock()
	end := t.ends[letter.End]
	t.mu.Unlock()
	reply.Text, reply.Ok = end.Forward(letter.Method, letter.Text)
	return nil
}

// Note checks what a node has applied.
func (t *Tester) Note(applied Applied, _ *bool) error {
	t.c.note(applied.Node, applied.Message)
	return nil
}

var testers sync.Map

// process is a node that runs in a process of its own, as the test sees it.
type process struct {
	client *rpc.Client
	cmd    *exec.Cmd
}

func (p *process) Start(command interface{}) (int, int, bool) {
	started := Started{}
	p.client.Call("Node.Start", &command, &started)
	return started.Index, started.Term, started.IsLeader
}

func (p *process) GetState() (int, bool) {
	started := Started{}
	p.client.Call("Node.GetState", 0, &started)
	return started.Term, started.IsLeader
}

func (c *cluster) run(i int, ends []*labrpc.ClientEnd) (node, *labrpc.Server) {
	made, isKnown := testers.LoadOrStore(c, &Tester{c: c, ends: map[string]*labrpc.ClientEnd{}})
	tester := made.(*Tester)
	path := filepath.Join(os.TempDir(), fmt.Sprintf("standin-%d-%p", os.Getpid(), c))
	if !isKnown {
		listen(path, "Tester", tester)
		c.t.Cleanup(func() { os.Remove(path) })
	}
	tester.mu.Lock()
	for j, end := range ends {
		tester.ends[c.ends[i][j]] = end
	}
	tester.mu.Unlock()
	folder, err := os.Getwd()
	if err != nil {
		panic(err)
	}
	program := filepath.Join(folder[:strings.LastIndex(folder, "src")], "src", "main", "raft1d")
	cmd := exec.Command(program, append([]string{path, strconv.Itoa(i)}, c.ends[i]...)...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	if err := cmd.Start(); err != nil {
		panic(err)
	}
	own := path + "-" + c.ends[i][i]
	p := &process{dial(own), cmd}
	os.Remove(own)
	server := labrpc.MakeServer(nil)
	server.SetDispatch(func(method string, args []byte) ([]byte, bool) {
		reply := Letter{}
		err := p.client.Call("Node.Handle", Letter{Method: method, Text: args}, &reply)
		return reply.Text, err == nil
	})
	return p, server
}

func (c *cluster) kill(i int) {
	p := c.nodes[i].(*process)
	disk := Disk{}
	p.client.Call("Node.Save", 0, &disk)
	c.disks[i] = &Persister{state: disk.State, snapshot: disk.Snapshot}
	p.cmd.Process.Kill()
	p.cmd.Wait()
	p.client.Close()
}

// Node has the methods that the test calls in the process of a node.
type Node struct {
	rf   *Raft
	disk *Persister
}

// Handle calls a handler of the node.
func (n *Node) Handle(letter Letter, reply *Letter) error {
	reply.Text = labrpc.Handle(n.rf, letter.Method, letter.Text)
	return nil
}

// Start hands a command to the node.
func (n *Node) Start(command *interface{}, started *Started) error {
	started.Index, started.Term, started.IsLeader = n.rf.Start(*command)
	return nil
}

// GetState asks the node for its term.
func (n *Node) GetState(_ int, started *Started) error {
	started.Term, started.IsLeader = n.rf.GetState()
	return nil
}

// Save returns what the node has saved until now.
func (n *Node) Save(_ int, disk *Disk) error {
	*disk = Disk{n.disk.ReadRaftState(), n.disk.ReadSnapshot()}
	return nil
}

// Serve runs a node until it is killed.
func Serve(path string, number string, names []string) {
	me, err := strconv.Atoi(number)
	if err != nil {
		panic(err)
	}
	tester := dial(path)
	disk := Disk{}
	if err := tester.Call("Tester.Load", me, &disk); err != nil {
		panic(err)
	}
	ends := make([]*labrpc.ClientEnd, len(names))
	network := labrpc.MakeNetwork()
	for i, name := range names {
		ends[i] = network.MakeEnd(name)
		ends[i].SetCall(func(end string, method string, args []byte) ([]byte, bool) {
			reply := Letter{}
			err := tester.Call("Tester.Forward", Letter{End: end, Method: method, Text: args}, &reply)
			return reply.Text, err == nil && reply.Ok
		})
	}
	persister := &Persister{state: disk.State, snapshot: disk.Snapshot}
	applyCh := make(chan ApplyMsg)
	rf := Make(ends, me, persister, applyCh)
	listen(path+"-"+names[me], "Node", &Node{rf, persister})
	reportApplied(me, applyCh, tester)
}

func reportApplied(me int, applyCh chan ApplyMsg, tester *rpc.Client) {
	done := false
	for m := range applyCh {
		if err := tester.Call("Tester.Note", Applied{me, m}, &done); err != nil {
			// The test is over.
			os.Exit(0)
		}
	}
}
