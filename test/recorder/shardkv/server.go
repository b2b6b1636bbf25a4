// Package shardkv stands in for a sharded lab. The recorder's tests copy it beside the stand-in Raft.
package shardkv

import (
	"sync"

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
}

func startServer(ends []*labrpc.ClientEnd, me int, disk *raft.Persister) *Server {
	labgob.Register(Op{})
	applyCh := make(chan raft.ApplyMsg)
	s := &Server{Raft: raft.Make(ends, me, disk, applyCh), keys: map[string]bool{}}
	go func() {
		for m := range applyCh {
			if op, ok := m.Command.(Op); ok {
				s.mu.Lock()
				s.keys[op.Key] = true
				s.mu.Unlock()
			}
		}
	}()
	return s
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
