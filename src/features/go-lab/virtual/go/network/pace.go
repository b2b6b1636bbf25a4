package labrpc

// The pace of the clients in a lab on top of Raft.
//
// A long test lets its clients work for some seconds. Each operation costs processor time, and most are the
// same as the one before. So the clients work in short bursts, all at once and on a network that is as fast
// as ever, and rest in between. Races between clients, and between a handler and Raft, still show.
//
// Clients rest only while the test itself sleeps, and never longer. A test that waits for an operation, or
// takes its time, does not sleep. The test injects its faults when it wakes, so a burst begins just before.

import (
	"runtime"
	"strings"
	"sync"
	"time"
)

const (
	// A shorter sleep is a pause of a client, or the test polls.
	raftlabShortestSleep = 100 * time.Millisecond
	// A client may call one server so often while Raft is silent. Each further call takes up to so many ms.
	raftlabFreeRetries, raftlabRetryMillis = 2, 20
)

var raftlabPace struct {
	sync.Mutex
	// A burst has so many rounds of all clients together, and the next one begins a period later.
	rounds int
	period time.Duration
	// When the present burst began, how many rounds it has left, and how long the last full one took.
	begin  time.Duration
	left   int
	length time.Duration
	sleeps []raftlabSleep
	// The calls on each end of a client since the last call of Raft.
	retries map[interface{}]int
}

type raftlabSleep struct {
	end time.Duration
	// The last burst begins this part of its length before the end.
	lead float64
}

func raftlabPaceNow() time.Duration { return time.Duration(runtime.RaftLabNanos()) }

func raftlabPaceBelow(limit int) int { return int(runtime.RaftLabRandom() % uint64(limit)) }

// RaftLabSleeps gets the argument of each time.Sleep of the tester, and returns it.
func RaftLabSleeps(length time.Duration) time.Duration {
	if length >= raftlabShortestSleep {
		raftlabPace.Lock()
		defer raftlabPace.Unlock()
		sleep := raftlabSleep{raftlabPaceNow() + length, float64(raftlabPaceBelow(100)) / 100}
		raftlabPace.sleeps = append(raftlabPace.sleeps, sleep)
	}
	return length
}

// RaftLabRound is called before each round of a client that goes on until the test stops it.
func RaftLabRound() {
	for rest := raftlabRest(); rest > 0; rest = raftlabRest() {
		time.Sleep(rest)
	}
}

// How long the calling client rests before it asks again; 0 if it has got a round.
func raftlabRest() time.Duration {
	pace := &raftlabPace
	pace.Lock()
	defer pace.Unlock()
	if pace.rounds == 0 {
		raftlabChoosePace()
	}
	now := raftlabPaceNow()
	next, isTestAsleep := raftlabNextBurst(now)
	if !isTestAsleep {
		return 0
	}
	if now >= next {
		pace.begin, pace.left = now, pace.rounds
	}
	if pace.left == 0 {
		return next - now
	}
	if pace.left--; pace.left == 0 {
		pace.length = now - pace.begin
	}
	return 0
}

// Many small bursts meet more moments of an election. A large one fills the log while a follower lags.
func raftlabChoosePace() {
	perSecond := 10 << uint(raftlabPaceBelow(3))
	raftlabPace.rounds = 4 << uint(raftlabPaceBelow(3))
	raftlabPace.period = time.Second * time.Duration(raftlabPace.rounds) / time.Duration(perSecond)
	raftlabPace.left = raftlabPace.rounds
}

// When the next burst begins, or else the test wakes.
func raftlabNextBurst(now time.Duration) (next time.Duration, isTestAsleep bool) {
	pace := &raftlabPace
	next = pace.begin + pace.period
	sleeps := pace.sleeps[:0]
	for _, sleep := range pace.sleeps {
		if sleep.end <= now {
			continue
		}
		sleeps = append(sleeps, sleep)
		moment := sleep.end - time.Duration(sleep.lead*float64(pace.length))
		if moment <= pace.begin {
			moment = sleep.end
		}
		if moment < next {
			next = moment
		}
	}
	pace.sleeps = sleeps
	return next, len(sleeps) > 0
}

// Is called before the network looks at a request. Many clerks try one server after the other without a
// pause, thousands of times during one election. An operation that goes through the log makes Raft send,
// so it is not delayed. A test whose clients have no rounds may measure speed, and keeps its run as it is.
func raftlabSlowsRetries(req reqMsg) {
	pace := &raftlabPace
	pace.Lock()
	if strings.HasPrefix(req.svcMeth, "Raft.") {
		pace.retries = nil
	} else if pace.retries == nil {
		pace.retries = map[interface{}]int{req.endname: 1}
	} else {
		pace.retries[req.endname]++
	}
	isSpinning := pace.rounds != 0 && pace.retries[req.endname] > raftlabFreeRetries
	pace.Unlock()
	if isSpinning {
		time.Sleep(time.Duration(raftlabPaceBelow(raftlabRetryMillis*1000)) * time.Microsecond)
	}
}
