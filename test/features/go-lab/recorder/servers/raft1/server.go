package raft

import (
	"fmt"
	"sync/atomic"
	"time"

	"standin/labrpc"
	"standin/tester1"
)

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

// Each node counts here while it lives. Only in virtual time can the test see that.
var pulse int64

type server struct {
	rf   *Raft
	disk *Persister
}

// NewRfsrv makes the node of this process.
func NewRfsrv(ends []*labrpc.ClientEnd, me int, disk tester.Disk) map[string]interface{} {
	persister := &Persister{state: disk.State, snapshot: disk.Snapshot}
	applyCh := make(chan ApplyMsg)
	rf := Make(ends, me, persister, applyCh)
	s := &server{rf, persister}
	go s.report(me, applyCh)
	go s.beat()
	return map[string]interface{}{"Raft": rf, "Server": s}
}

func (s *server) report(me int, applyCh chan ApplyMsg) {
	for m := range applyCh {
		tester.Tell("Test.Note", &Applied{me, m})
		if tester.MaxRaftState > 0 && m.CommandValid && m.CommandIndex%snapshotInterval == 0 {
			s.rf.Snapshot(m.CommandIndex, []byte(fmt.Sprint(m.Command)))
		}
	}
}

func (s *server) beat() {
	for ; ; time.Sleep(50 * time.Millisecond) {
		atomic.AddInt64(&pulse, 1)
	}
}

func (s *server) Start(m *ApplyMsg, started *Started) {
	started.Index, started.Term, started.IsLeader = s.rf.Start(m.Command)
}

func (s *server) GetState(_ *bool, started *Started) {
	started.Term, started.IsLeader = s.rf.GetState()
}

func (s *server) Save(_ *bool, disk *tester.Disk) {
	*disk = tester.Disk{State: s.disk.ReadRaftState(), Snapshot: s.disk.ReadSnapshot()}
}
