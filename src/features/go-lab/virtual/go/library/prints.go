package os

// RaftLabOnPrint, if set, sees all that is written to Stdout or Stderr, whichever logger writes it.
var RaftLabOnPrint func(text []byte)

// Is called at the beginning of Write.
func raftlabWrites(file *File, text []byte) {
	if RaftLabOnPrint != nil && (file == Stdout || file == Stderr) {
		RaftLabOnPrint(text)
	}
}
