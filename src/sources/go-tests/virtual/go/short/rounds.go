package labrpc

// Our own short test of a student's Raft. It plays a script of commands and faults, and judges only harm. It
// reads no message and no saved state. request/script.ts describes the scripts, and short/story.ts reads the story.
//
// Virtual time never switches goroutines inside our functions, so they need no lock. A lab may ask for Go 1.15,
// so they use nothing newer.
//
// This file plays the rounds of one process. Each round is one script with one seed.

import (
	"fmt"
	"io/ioutil"
	"lab/labgob"
	"log"
	"math/rand"
	"os"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"time"
)

type raftlabTester interface {
	Name() string
	Failed() bool
	Cleanup(func())
	Helper()
	Fatal(...interface{})
}

type raftlabRound struct {
	raftlabScript
	raftlabWires
	raftlabLedger
	makeNode reflect.Value
	story    *os.File
	begin    int64
	// All goroutines of the round that belong to no node run in this pretended process.
	process int
	// The present life of each node.
	nodes []*raftlabPeer
	// Gets the sentence about the harm, or an empty one.
	ended  chan string
	isOver bool
}

var (
	// Is nil in the course's own tests.
	raftlabPlaying     *raftlabRound
	raftlabLastProcess int
)

// A timer of the last round would use up chance in this one.
const raftlabRestBetweenRounds = 11 * time.Second

// RaftLabShortTest plays the rounds in RAFTLAB_ROUNDS, such as "17:N3wS,18:N5wS", until one shows harm.
func RaftLabShortTest(t raftlabTester, makeNode interface{}) {
	t.Helper()
	story, err := os.Create(os.Getenv("RAFTLAB_STORY"))
	if err != nil {
		t.Fatal(err)
	}
	if os.Getenv("RAFTLAB_QUIET") == "1" {
		// Go writes a panic without these.
		os.Stdout, os.Stderr = nil, nil
		log.SetOutput(ioutil.Discard)
	}
	for at, order := range strings.Split(os.Getenv("RAFTLAB_ROUNDS"), ",") {
		parts := strings.SplitN(order, ":", 2)
		seed, _ := strconv.ParseInt(parts[0], 10, 64)
		if at > 0 {
			time.Sleep(raftlabRestBetweenRounds)
		}
		runtime.RaftLabBeginRound(uint64(seed))
		rand.Seed(seed)
		labgob.RaftLabForgetTypes()
		RaftLabTest(t)
		raftlabPlaying = &raftlabRound{
			makeNode: reflect.ValueOf(makeNode),
			story:    story,
			begin:    runtime.RaftLabNanos(),
			process:  raftlabNewProcess(),
			ended:    make(chan string, 1),
		}
		raftlabPlaying.play(parts[1])
		if harm := <-raftlabPlaying.ended; harm != "" {
			t.Fatal("harm: " + harm)
		}
	}
}

func raftlabNewProcess() int {
	raftlabLastProcess++
	return raftlabLastProcess
}

// The goroutines and timers that `start` makes belong to the process, and not to the caller's node.
func raftlabWithin(process int, start func()) {
	node, own := runtime.RaftLabNode(), runtime.RaftLabProcess()
	runtime.RaftLabSetNode(0)
	runtime.RaftLabSetProcess(process)
	start()
	runtime.RaftLabSetNode(node)
	runtime.RaftLabSetProcess(own)
}

func (round *raftlabRound) after(wait time.Duration, then func()) (timer *time.Timer) {
	raftlabWithin(round.process, func() { timer = time.AfterFunc(wait, then) })
	return timer
}

func (round *raftlabRound) now() time.Duration {
	return time.Duration(runtime.RaftLabNanos() - round.begin)
}

// Writes a line of the story at once, because a panic may come next.
func (round *raftlabRound) tell(kind string, format string, values ...interface{}) {
	if !round.isOver {
		text := strings.ReplaceAll(fmt.Sprintf(format, values...), "\n", " ")
		fmt.Fprintf(round.story, "%s\t%d\t%d\t%d\t%s\n", kind, round.now()/time.Millisecond, round.requests, round.done, text)
	}
}

func (round *raftlabRound) harm(kind string, format string, values ...interface{}) {
	if !round.isOver {
		round.tell(kind, format, values...)
		RaftLabFatal()
		round.stop(fmt.Sprintf(format, values...))
	}
}

// Ends a round without harm.
func (round *raftlabRound) end(kind string, text string) {
	if !round.isOver {
		round.tell(kind, "%s", text)
		round.stop("")
	}
}

func (round *raftlabRound) stop(harm string) {
	round.isOver = true
	round.stopWaiting()
	for _, node := range round.nodes {
		runtime.RaftLabKill(node.process)
	}
	runtime.RaftLabKill(round.process)
	round.ended <- harm
}
