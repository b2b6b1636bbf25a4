// Package shardkv stands in for a sharded lab. The recorder's tests copy it beside the stand-in Raft.
package shardkv

import (
	"os"
	"strings"
	"sync"
	"time"

	"standin/labgob"
	"standin/labrpc"
	"standin/raft"
)

// Op is a command. Unlike those of the Raft lab, it is a struct.
type Op struct {
	Key    string
	Shards map[string]int
}

// Reply is the answer to Put.
type Reply struct{ Err string }

// Server is the service on top of one node.
type Server struct {
	*raft.Raft
	mu   sync.Mutex
	keys map[string]bool
	done chan bool
}

func startServer(ends []*labrpc.ClientEnd, me int, disk *raft.Persister) *Server {
	labgob.Register(Op{})
	applyCh := make(chan raft.ApplyMsg)
	s := &Server{Raft: raft.Make(ends, me, disk, applyCh), keys: map[string]bool{}, done: make(chan bool)}
	go func() {
		for m := range applyCh {
			if op, ok := m.Command.(Op); ok {
				s.mu.Lock()
				s.keys[op.Key] = true
				if op.Key == "awaited" {
					s.done <- true
				}
				s.mu.Unlock()
			}
			s.snapshot(m)
		}
	}()
	return s
}

// snapshot restores or takes one. A Raft that breaks a rule gets none, so that it breaks no other.
func (s *Server) snapshot(m raft.ApplyMsg) {
	if os.Getenv("RAFT_BREAK") != "" {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, key := range strings.Fields(string(m.Snapshot)) {
		s.keys[key] = true
	}
	if m.CommandValid && m.CommandIndex%2 == 0 {
		keys := ""
		for key := range s.keys {
			keys += key + " "
		}
		s.Snapshot(m.CommandIndex, []byte(keys))
	}
}

// Flood calls Start with the lock held.
func (s *Server) Flood() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for {
		s.Start(Op{Key: "flood"})
		time.Sleep(20 * time.Millisecond)
	}
}

// Await needs the lock before it receives.
func (s *Server) Await() {
	s.Start(Op{Key: "awaited"})
	s.mu.Lock()
	isStored := s.keys["awaited"]
	s.mu.Unlock()
	if isStored {
		<-s.done
	}
}

// Put answers OK if the key is already stored. Otherwise it submits the command, and the client asks again.
func (s *Server) Put(op *Op, reply *Reply) {
	s.mu.Lock()
	isStored := s.keys[op.Key]
	s.mu.Unlock()
	if isStored {
		reply.Err = "OK"
	} else if _, _, isLeader := s.Start(*op); !isLeader {
		reply.Err = "ErrWrongLeader"
	}
}
