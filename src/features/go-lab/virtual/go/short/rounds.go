package labrpc

// Our own short test of a student's Raft. It plays a script of commands and faults, and reports only violations. It
// reads no message and no saved state. request/script.ts describes the scripts, and short/round-trace.ts reads the trace.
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
	raftlabPauses
	makeNode reflect.Value
	trace    *os.File
	begin    time.Time
	// All goroutines of the round that belong to no node run in this pretended process.
	process int
	// The present life of each node.
	nodes []*raftlabPeer
	// Gets the sentence about the violation, or an empty one.
	ended  chan string
	isOver bool
}

var (
	// Is nil in the course's own tests.
	raftlabPlaying     *raftlabRound
	raftlabLastProcess int
)

// A timer of the last round would consume random numbers in this one.
const raftlabRestBetweenRounds = 11 * time.Second

// RaftLabShortTest plays the rounds in RAFTLAB_ROUNDS, such as "17:N3wS,18:N5wS", until one shows a violation.
func RaftLabShortTest(t raftlabTester, makeNode interface{}) {
	t.Helper()
	trace, err := os.Create(os.Getenv("RAFTLAB_ROUND_TRACE"))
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
			trace:    trace,
			begin:    time.Now(),
			process:  raftlabNewProcess(),
			ended:    make(chan string, 1),
		}
		raftlabPlaying.play(parts[1])
		if violation := <-raftlabPlaying.ended; violation != "" {
			t.Fatal("short test failed: " + violation + raftlabPlaying.complaint)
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
	return time.Since(round.begin)
}

func (round *raftlabRound) log(kind string, format string, values ...interface{}) {
	round.write(kind, raftlabOneField.Replace(fmt.Sprintf(format, values...)))
}

// A routine act has no sentence yet, because short/summarize-steps.ts joins it with others.
func (round *raftlabRound) logAct(kind string, node int, verb string, number int, command interface{}) {
	round.write(kind, raftlabActFields(node, verb, number, command))
}

func raftlabActFields(node int, verb string, number int, command interface{}) string {
	return fmt.Sprintf("\t%s\t%d\t%d\t%s", verb, node, number, raftlabOneField.Replace(raftlabCommandName(command)))
}

var raftlabOneField = strings.NewReplacer("\n", " ", "\t", " ")

func raftlabCommandName(command interface{}) string {
	if command == nil {
		return "nil"
	}
	return fmt.Sprint(command)
}

// Writes a line of the trace at once, because a panic may come next. Its time is rounded as the recorder's is.
func (round *raftlabRound) write(kind string, fields string) {
	if !round.isOver {
		micros := time.Now().UnixNano()/1000 - round.begin.UnixNano()/1000
		fmt.Fprintf(round.trace, "%s\t%.3f\t%d\t%d\t%s\n", kind, float64(micros)/1000, round.requests, round.done, fields)
	}
}

func (round *raftlabRound) fail(kind string, format string, values ...interface{}) {
	round.failWithAct(kind, fmt.Sprintf(format, values...), "")
}

// The table of logs must agree with the act of a violation, so the trace has that act as data, too.
func (round *raftlabRound) failWithAct(kind string, text string, actFields string) {
	if !round.isOver {
		round.write(kind, raftlabOneField.Replace(text)+actFields)
		RaftLabFatal()
		round.stop(text)
	}
}

// Ends a round without a violation.
func (round *raftlabRound) end(kind string, text string) {
	if !round.isOver {
		round.log(kind, "%s", text)
		round.stop("")
	}
}

func (round *raftlabRound) stop(violation string) {
	round.isOver, runtime.RaftLabPauseHook = true, nil
	round.stopWaiting()
	for _, node := range round.nodes {
		runtime.RaftLabKill(node.process)
	}
	runtime.RaftLabKill(round.process)
	round.ended <- violation
}
