package runtime

// The virtual clock is the variable faketime, which Go has for its playground. It moves only when the lab's
// code works, or when nobody can run. Reading it takes no time, because log.Printf reads it, and a print
// must not change the run.

const (
	raftlabMillisecond = 1000 * 1000
	raftlabSecond      = 1000 * raftlabMillisecond

	// Go refuses a clock that shows 0.
	raftlabStart = raftlabSecond

	// The first moment of 2026, in nanoseconds since 1970.
	raftlabEpoch = 1767225600 * raftlabSecond

	// Encoding is nearly all the work of a Raft, and prints do none.
	raftlabNanosPerByte = 10
)

// Many programs seed their chance from the clock, so each seed begins at another moment.
var raftlabWallOffset int64

// RaftLabNow gives time.Now its answer.
func RaftLabNow() (seconds int64, nanos int32, monotonic int64) {
	wall := raftlabEpoch + raftlabWallOffset + faketime
	return wall / raftlabSecond, int32(wall % raftlabSecond), faketime
}

// RaftLabEncoded lets the time pass that gob needs for so many bytes.
func RaftLabEncoded(bytes int) {
	if raftlabIsInRun() {
		faketime += int64(bytes) * raftlabNanosPerByte
	}
}
