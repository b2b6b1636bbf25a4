// Package kvraft stands in for the key/value lab since 2025: each Put names the version that it replaces.
package kvraft

import (
	"standin/kvraft1/rsm"
	"standin/labgob"
	"standin/labrpc"
	"standin/raft"
)

type Args struct {
	Key, Value string
	Version    int
}

type Reply struct {
	Err, Value string
	Version    int
}

type Server struct {
	*raft.Raft
	rsm    *rsm.RSM
	values map[string]Reply
}

func startServer(ends []*labrpc.ClientEnd, me int, disk *raft.Persister) (interface{}, *raft.Raft) {
	labgob.Register(Args{})
	s := &Server{values: map[string]Reply{}}
	s.rsm = rsm.MakeRSM(ends, me, disk, 0, s)
	s.Raft = s.rsm.Node
	return s, s.Raft
}

func (s *Server) Do(request interface{}) interface{} {
	args := request.(Args)
	old, isKnown := s.values[args.Key]
	switch {
	case args.Value == "" && !isKnown:
		return Reply{Err: "ErrNoKey"}
	case args.Value == "":
		return old
	case args.Version != old.Version:
		return Reply{Err: "ErrVersion"}
	}
	s.values[args.Key] = Reply{"OK", args.Value, old.Version + 1}
	return Reply{Err: "OK"}
}

func (s *Server) Save() []byte { return nil }

func (s *Server) Load([]byte) {}

func (s *Server) Serve(args *Args, reply *Reply) {
	err, result := s.rsm.Submit(*args)
	if reply.Err = err; err == "OK" {
		*reply = result.(Reply)
	}
}
