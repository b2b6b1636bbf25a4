package raft

import (
	"fmt"
	"log"
	"os"
	"sync"
	"sync/atomic"
	"time"
)

type weather int32

const (
	sunny weather = iota + 1
	rainy
)

type job interface{ work() }

type resting struct{ naps int }

type working struct{ done *int }

func (resting) work()  {}
func (*working) work() {}

// sample has a field of each kind that a student may have in the struct Raft.
type sample struct {
	name    string
	ratio   float64
	timeout time.Duration
	weather weather
	calls   atomic.Int64
	isAwake atomic.Bool
	boxed   atomic.Value
	nobody  *int
	short   []bool
	long    []int
	byPeer  map[int]int
	job     job

	lock    sync.Mutex
	wake    chan bool
	timers  []*time.Timer
	started time.Time
	back    *Raft
}

func (s *sample) fill(rf *Raft) {
	s.name, s.ratio, s.timeout, s.weather = "a \"b\"", 0.5, 150*time.Millisecond, rainy
	s.calls.Store(-3)
	s.isAwake.Store(true)
	s.boxed.Store("sleepy")
	s.short, s.long, s.byPeer = []bool{true, false}, make([]int, 40), map[int]int{1: 7, 0: 5}
	s.job, s.back = resting{naps: 2}, rf
}

var ownLogger = log.New(os.Stdout, "", 0)

func (rf *Raft) say(format string, values ...interface{}) {
	ownLogger.Print(fmt.Sprintf("S%d ", rf.me) + fmt.Sprintf(format, values...))
}
