// Package rsm replicates a state machine with the stand-in Raft. KV_BUG plants a bug in it or in its services,
// and KV_DISGUISE makes it work in an unusual way that is right.
package rsm

import (
	"math/rand"
	"os"
	"sync"
	"time"

	"standin/labgob"
	"standin/labrpc"
	"standin/raft"
)

var Bug, Disguise = os.Getenv("KV_BUG"), os.Getenv("KV_DISGUISE")

// Machine is the state that the log changes.
type Machine interface {
	Do(request interface{}) interface{}
	Save() []byte
	Load(snapshot []byte)
}

type Op struct {
	Ticket  int
	Request interface{}
}

type outcome struct {
	ticket int
	result interface{}
}

type RSM struct {
	Node    *raft.Raft
	mu      sync.Mutex
	machine Machine
	every   int
	waiting map[int]chan outcome
	queue   chan func()
}

// MakeRSM starts a node, which takes a snapshot after every so many entries.
func MakeRSM(ends []*labrpc.ClientEnd, me int, disk *raft.Persister, every int, machine Machine) *RSM {
	labgob.Register(Op{})
	applyCh := make(chan raft.ApplyMsg)
	rsm := &RSM{machine: machine, every: every, waiting: map[int]chan outcome{}, queue: make(chan func())}
	machine.Load(disk.ReadSnapshot())
	rsm.Node = raft.Make(ends, me, disk, applyCh)
	go rsm.read(applyCh)
	go func() {
		for job := range rsm.queue {
			job()
		}
	}()
	return rsm
}

func (rsm *RSM) read(applyCh chan raft.ApplyMsg) {
	for m := range applyCh {
		rsm.mu.Lock()
		if m.SnapshotValid {
			rsm.machine.Load(m.Snapshot)
		} else {
			op := m.Command.(Op)
			result := rsm.machine.Do(op.Request)
			if waiter, ok := rsm.waiting[m.CommandIndex]; ok {
				waiter <- outcome{op.Ticket, result}
				delete(rsm.waiting, m.CommandIndex)
			}
			if rsm.every > 0 && m.CommandIndex%rsm.every == 0 {
				rsm.Node.Snapshot(m.CommandIndex, rsm.machine.Save())
			}
		}
		rsm.mu.Unlock()
	}
}

func (rsm *RSM) start(op Op) (index int, term int, isLeader bool) {
	if Disguise != "another goroutine calls Start" {
		return rsm.Node.Start(op)
	}
	done := make(chan bool)
	rsm.queue <- func() {
		index, term, isLeader = rsm.Node.Start(op)
		close(done)
	}
	<-done
	return index, term, isLeader
}

// Submit returns the result of the request, unless the node does not lead or stops leading.
func (rsm *RSM) Submit(request interface{}) (string, interface{}) {
	op, waiter := Op{rand.Int(), request}, make(chan outcome, 1)
	rsm.mu.Lock()
	index, term, isLeader := rsm.start(op)
	if Bug == "listens after Start" && index == 3 {
		rsm.mu.Unlock()
		time.Sleep(100 * time.Millisecond)
		rsm.mu.Lock()
	}
	if isLeader {
		rsm.waiting[index] = waiter
	}
	rsm.mu.Unlock()
	for isLeader {
		select {
		case got := <-waiter:
			if got.ticket == op.Ticket || Bug == "takes any entry" {
				return "OK", got.result
			}
			isLeader = false
		case <-time.After(50 * time.Millisecond):
			if now, _ := rsm.Node.GetState(); now != term && Bug != "waits for ever" && Bug != "takes any entry" {
				isLeader = false
			}
		}
	}
	return "ErrWrongLeader", nil
}

// Look lets a service read its state without the log.
func (rsm *RSM) Look(request interface{}) interface{} {
	rsm.mu.Lock()
	defer rsm.mu.Unlock()
	return rsm.machine.Do(request)
}
