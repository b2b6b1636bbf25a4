package runtime

import "unsafe"

// Go's garbage collector begins when the heap has grown, and then interrupts goroutines. A print that
// allocates would so change the run. We switch that off, and collect between two turns while all else
// stands still.

const raftlabLeastHeapLimit = 16 << 20

var (
	raftlabHeapLimit       uint64 = raftlabLeastHeapLimit
	raftlabCollector       guintptr
	raftlabIsCollectorIdle bool
	// The goroutine that is inside GC. The lab's code may call that, too.
	raftlabCollecting guintptr
)

func raftlabCollect() {
	raftlabCollector.set(getg())
	for {
		// The scheduler lets us go on when the heap is full.
		Gosched()
		GC()
	}
}

func raftlabCollected() {
	raftlabCollecting = 0
	raftlabHeapLimit = raftlabLeastHeapLimit + 2*raftlabHeap()
}

// Nearly every goroutine of a lab calls gob, which needs a stack of this size.
const raftlabUsualStack = 8 << 10

// Go would copy each stack as it grows, and again when the collector shrinks it.
func raftlabKeepStacks() {
	debug.adaptivestackstart, debug.gcshrinkstackoff = 0, 1
	if startingStackSize < raftlabUsualStack {
		startingStackSize = raftlabUsualStack
	}
}

// The type of this field differs between the versions of Go.
func raftlabHeap() uint64 {
	return *(*uint64)(unsafe.Pointer(&gcController.heapLive))
}
