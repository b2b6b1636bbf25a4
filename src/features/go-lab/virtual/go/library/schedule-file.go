package os

import raftlabRuntime "runtime"

// Go would close a file that no variable refers to.
var raftlabSchedule *File

func init() {
	name := Getenv("RAFTLAB_SCHEDULE")
	if name == "" {
		return
	}
	var err error
	if raftlabSchedule, err = Create(name); err != nil {
		panic(err)
	}
	raftlabRuntime.RaftLabWriteScheduleTo(raftlabSchedule.Fd())
}
