package labrpc

// What the program prints, and from which lines.

import (
	"path"
	"runtime"
	"strings"
)

const (
	raftlabMaxPrintBytes = 2000
	raftlabMaxCallers    = 6
)

var raftlabPrints = raftlabQuota{what: "prints"}

// The folder that holds the lab's packages, as the program's stacks name it.
var raftlabRoot = func() string {
	_, file, _, _ := runtime.Caller(0)
	return path.Dir(path.Dir(file)) + "/"
}()

func raftlabRecordPrint(text []byte) {
	life := raftlabCallersLife()
	// The nodes of an earlier test may still print, but their numbers now belong to other nodes.
	if !raftlabPrints.isOpen() || life != nil && life.net != raftlab.net {
		return
	}
	callers := raftlabCallersInLab()
	if len(callers) == 0 {
		return // Go's package testing prints.
	}
	node, isLeftOver := -1, 0
	if life != nil {
		node = life.node
		if life.isOver {
			isLeftOver = 1
		}
	}
	record := raftlabNewRecord('p').withInt(node).withInt(isLeftOver)
	record = record.withText(raftlabCut(string(text), raftlabMaxPrintBytes))
	for _, caller := range callers {
		record = record.withText(caller.File[len(raftlabRoot):]).withInt(caller.Line)
	}
	// If the tester prints after a call of the student's code, the print is no part of that step.
	step := 0
	if routine := raftlabRoutines[runtime.RaftLabGoroutine()]; routine != nil {
		step = routine.step
	}
	raftlabRecordPosition(step)
	raftlabPrints.write(record)
}

// The innermost caller comes first. Only the source shows which of them merely pass a text on.
func raftlabCallersInLab() (callers []runtime.Frame) {
	var places [48]uintptr
	frames := runtime.CallersFrames(places[:runtime.Callers(1, places[:])])
	for isMore := true; isMore && len(callers) < raftlabMaxCallers; {
		var frame runtime.Frame
		frame, isMore = frames.Next()
		isOurs := strings.HasPrefix(path.Base(frame.File), "raftlab")
		if strings.HasPrefix(frame.File, raftlabRoot) && !isOurs {
			callers = append(callers, frame)
		}
	}
	return callers
}
