// Package kvraft stands in for the key/value lab until 2024: it has Append, and a table of duplicates.
package kvraft

import (
	"bytes"

	"standin/kvraft1/rsm"
	"standin/labgob"
	"standin/labrpc"
	"standin/raft"
)

// Order is a request. No field has its usual name.
type Order struct {
	Slot, Text  string
	Who, Serial int
}

type Receipt struct{ Err, Text string }

type Server struct {
	*raft.Raft
	rsm    *rsm.RSM
	values map[string]string
	done   map[int]int
}

func startServer(ends []*labrpc.ClientEnd, me int, disk *raft.Persister) (interface{}, *raft.Raft) {
	labgob.Register(Order{})
	s := &Server{values: map[string]string{}, done: map[int]int{}}
	s.rsm = rsm.MakeRSM(ends, me, disk, 2, s)
	s.Raft = s.rsm.Node
	return s, s.Raft
}

func (s *Server) Do(request interface{}) interface{} {
	order := request.(Order)
	if order.Serial > s.done[order.Who] || rsm.Bug == "no check for duplicates" {
		s.values[order.Slot] += order.Text
		s.done[order.Who] = order.Serial
	}
	return s.values[order.Slot]
}

func (s *Server) Save() []byte {
	text := new(bytes.Buffer)
	encoder := labgob.NewEncoder(text)
	encoder.Encode(s.values)
	if rsm.Bug != "snapshot lacks the table" {
		encoder.Encode(s.done)
	}
	return text.Bytes()
}

func (s *Server) Load(snapshot []byte) {
	decoder := labgob.NewDecoder(bytes.NewReader(snapshot))
	s.values, s.done = map[string]string{}, map[int]int{}
	decoder.Decode(&s.values)
	decoder.Decode(&s.done)
}

func (s *Server) Serve(order *Order, receipt *Receipt) {
	if _, isLeader := s.GetState(); isLeader && order.Text == "" && rsm.Bug == "reads without the log" {
		*receipt = Receipt{"OK", s.rsm.Look(*order).(string)}
		return
	}
	err, text := s.rsm.Submit(*order)
	if receipt.Err = err; err == "OK" {
		receipt.Text = text.(string)
	}
}
