package raft

// Syntax that a probe could break, and ways to write a variable that no reader of the source would see.
// virtual-lines.test.ts finds the lines by their comments.

import (
	"runtime"
	"sort"
	"sync/atomic"
)

type scribbles struct {
	sorted  []int
	byPeer  map[int]int
	rounds  int
	counter int32
	aliased int
	spins   int
	last    int
}

type stack[T any] struct{ items []T }

func (s *stack[T]) push(item T) { s.items = append(s.items, item) }

type flag bool

var atStart = func() int { x := 1; x++; return x }()

func nothing() {}

func here() int { _, _, line, _ := runtime.Caller(1); return line }

func choose(a, b flag) int {
	if a {
		return 1
	} else if k := func() flag { return b }(); k {
		return 2
	} else {
		return 3
	}
}

func jumps(n int) (sum int) {
	defer func() {
		if recover() != nil {
			sum *= 2
		}
	}()
outer:
	for i := 0; i < n; i++ {
		switch {
		case i == 1:
			continue outer
		case i == 2:
			sum++
			fallthrough
		case i == 3:
			sum += 10 /* ü */
		default:
			if i > 4 {
				break outer
			}
		}
	}
again:
	sum++
	if sum < 25 {
		goto again
	}
	if n > 0 {
		panic("recovered")
	}
	goto done
done:
	return
}

func receives(value interface{}) (got int) {
	ch := make(chan int, 2)
	select {
	case got = <-ch:
	case ch <- 1:
	}
	close(ch)
	for each := range ch {
		got += each
	}
	switch typed := value.(type) {
	case int:
		got += typed
	case nil:
	}
	return got
}

// Is called with the lock held.
func (rf *Raft) scribble() {
	items := stack[int]{}
	items.push(atStart)
	nothing()
	if here() != 102 || items.items[0] != 2 || choose(false, true) != 2 || jumps(9) != 50 || receives(2) != 3 {
		panic("the probes have changed the program")
	}
	own := &rf.scribbles
	if own.rounds > 0 {
		return
	}
	list, alias := own.sorted, &own.aliased
	sort.Ints(list)                      // writes sorted
	own.byPeer[2] = max(4, 5)            // writes byPeer[2]
	for ; own.rounds < 3; own.rounds++ { // writes rounds
		nothing()
	}
	atomic.AddInt32(&own.counter, 1) // writes counter
	*alias = 7                       // writes aliased
	for i := 0; broken == "spins" && i < 300000; i++ {
		own.spins++
	}
	own.last = 1 // writes last
}

// Its goroutine ends the program before anything else is recorded.
func (rf *Raft) stumble() {
	rf.lastApplied = -5
	_ = rf.log[rf.lastApplied]
}
