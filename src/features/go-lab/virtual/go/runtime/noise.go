package runtime

// A scheduler that serves goroutines in order finds hardly any bug. And no single kind of disorder finds
// all: one bug needs a goroutine that overtakes an older one, the next needs one that stands still for
// milliseconds. So each seed chooses its own kind of disorder.

const (
	raftlabAnyOrder = iota
	raftlabNewestFirst
	raftlabByRank
	raftlabOrders
)

const (
	// Rates and ranks are parts of this number.
	raftlabWhole = 1024

	// A stall lasts up to 2^n nanoseconds. This is the least n.
	raftlabLeastStallBits = 14

	raftlabLongestTurn = 10 * 1000
	raftlabLongestStep = 200
	raftlabLongestGo   = 1000

	// Looking at more goroutines for the highest rank would make a crowd slow.
	raftlabMostCompared = 256
)

var raftlabNoise struct {
	order uint64
	// How often a goroutine loses the processor at a point of switching.
	yieldRate uint64
	// How often a goroutine that could run stands still first, and the largest n for that.
	stallRate, stallBits uint64
	// A goroutine up to this rank is slow: it stands still before each turn.
	slowRank uint64
}

func raftlabChooseNoise() {
	noise := &raftlabNoise
	noise.order = raftlabBelow(raftlabOrders)
	noise.yieldRate = 2 << (2 * raftlabBelow(5))
	noise.slowRank = raftlabBelow(2) * raftlabWhole / 8
	// Longer stalls are rarer. Otherwise a correct Raft would miss the tester's deadlines.
	length := raftlabBelow(5)
	noise.stallBits = 20 + length
	noise.stallRate = raftlabWhole / 4 >> length >> (3 * raftlabBelow(2))
}

// How long a goroutine that could run now stands still; mostly 0.
func raftlabStallOf(state *raftlabGoroutine) int64 {
	if state.rank == 0 || raftlabBelow(64) == 0 {
		state.rank = 1 + raftlabBelow(raftlabWhole)
	}
	if state.rank <= raftlabNoise.slowRank {
		return 1 + int64(raftlabBelow(2*raftlabMillisecond))
	}
	if raftlabBelow(raftlabWhole) >= raftlabNoise.stallRate {
		return 0
	}
	bits := raftlabLeastStallBits + raftlabBelow(raftlabNoise.stallBits-raftlabLeastStallBits+1)
	return 1 + int64(raftlabBelow(1<<bits))
}

// The position of the goroutine that runs next. Each order has exceptions, so that nobody waits for ever.
func raftlabChoose(ready []guintptr) int {
	chosen := int(raftlabBelow(uint64(len(ready))))
	switch {
	case raftlabNoise.order == raftlabNewestFirst && raftlabBelow(32) != 0:
		return len(ready) - 1
	case raftlabNoise.order == raftlabByRank && raftlabBelow(64) != 0:
		for at := 0; at < len(ready) && at < raftlabMostCompared; at++ {
			if ready[at].ptr().raftlab.rank > ready[chosen].ptr().raftlab.rank {
				chosen = at
			}
		}
	}
	return chosen
}
