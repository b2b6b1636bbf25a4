package runtime

import "unsafe"

// The fingerprint sums up which goroutine had each turn, and when. Two runs with the same fingerprint are
// the same run. replay-notice.ts reads the lines that we write: the virtual milliseconds, and the
// fingerprint up to then. Each line is written at once, so that a program that is killed leaves them all.

const raftlabCheckpointNanos = 100 * raftlabMillisecond

var (
	raftlabFingerprint    uint64
	raftlabScheduleFile   uintptr
	raftlabHasSchedule    bool
	raftlabNextCheckpoint int64
	raftlabLastTurn       int64 = raftlabStart
)

// RaftLabWriteScheduleTo gets an open file from the package os. On Windows the runtime cannot open one.
func RaftLabWriteScheduleTo(file uintptr) {
	raftlabScheduleFile, raftlabHasSchedule = file, true
}

func raftlabNoteTurn(gp *g) {
	raftlabFingerprint = raftlabMix(raftlabMix(raftlabFingerprint^uint64(faketime)) + gp.raftlab.serial)
	raftlabLastTurn = faketime
	if faketime >= raftlabNextCheckpoint {
		raftlabNextCheckpoint = faketime - faketime%raftlabCheckpointNanos + raftlabCheckpointNanos
		raftlabWriteCheckpoint()
	}
}

// Runs when the program exits or panics.
func raftlabEndSchedule() {
	raftlabWriteCheckpoint()
	raftlabHasSchedule = false
}

func raftlabWriteCheckpoint() {
	if !raftlabHasSchedule {
		return
	}
	// The line is made from its end.
	var line [40]byte
	at := len(line) - 1
	line[at] = '\n'
	for shift := 0; shift < 64; shift += 4 {
		at--
		line[at] = "0123456789abcdef"[raftlabFingerprint>>shift%16]
	}
	at--
	line[at] = ' '
	for millis := (raftlabLastTurn - raftlabStart) / raftlabMillisecond; ; millis /= 10 {
		at--
		line[at] = byte('0' + millis%10)
		if millis < 10 {
			break
		}
	}
	write(raftlabScheduleFile, noescape(unsafe.Pointer(&line[at])), int32(len(line)-at))
}
