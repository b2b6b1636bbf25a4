// Package group is a tiny service on top of the stand-in Raft.
package group

import (
	"sync"

	"standin/labrpc"
	"standin/raft1"
	"standin/tester1"
)

var starts int

type server struct {
	mu   sync.Mutex
	rf   *raft.Raft
	keys map[interface{}]bool
}

// NewServer makes the server of this process.
func NewServer(ends []*labrpc.ClientEnd, me int, _ tester.Disk) map[string]interface{} {
	return start(ends, me, raft.MakePersister())
}

func start(ends []*labrpc.ClientEnd, me int, persister *raft.Persister) map[string]interface{} {
	starts++
	applyCh := make(chan raft.ApplyMsg)
	s := &server{rf: raft.Make(ends, me, persister, applyCh), keys: map[interface{}]bool{}}
	go func() {
		for m := range applyCh {
			s.mu.Lock()
			s.keys[m.Command] = true
			s.mu.Unlock()
		}
	}()
	return map[string]interface{}{"Raft": s.rf, "Store": s}
}

// PutArgs names a key.
type PutArgs struct{ Key string }

// Put answers whether the key is stored. If not, it submits the key, and the clerk asks again.
func (s *server) Put(args *PutArgs, isStored *bool) {
	s.mu.Lock()
	*isStored = s.keys[args.Key]
	s.mu.Unlock()
	if !*isStored {
		s.rf.Start(args.Key)
	}
}

// Limit answers with the server's flag.
func (s *server) Limit(_ *bool, limit *int) {
	*limit = tester.MaxRaftState
}
