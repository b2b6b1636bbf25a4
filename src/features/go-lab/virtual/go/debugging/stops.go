package labrpc

// Only a program for the debugger has the files of this folder. It stops itself at the statement that its request
// names, and reports where it is. A condition in Delve would stop the program at every statement to test it.
//
// The adapter appends requests to one file, and we append reports to another. debuggee-protocol.ts has the same fields.
// All of this runs in RaftLabAside, so it does not change the run.

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"runtime"
	"sort"
)

const (
	// A running program looks for a new request, such as a pause, after so many statements.
	raftlabPollStatements = 1024
	// Thousands of goroutines may wait for replies.
	raftlabMaxThreads = 200
)

type raftlabStopRequest struct {
	// The program stops at the first statement that one of these five describes.
	Statement int
	Follow    *raftlabFollowed
	AfterStep int
	Next      *raftlabPattern
	// The recorder's number of a call, for the first statement of its handler.
	Call int
	// It also stops at these sites, and is brief at the conditional ones.
	Breakpoints, Conditional raftlabSiteList
	// Next and the breakpoints count only after this statement.
	After int
	// It reports in full, and stays where it is.
	Stays bool

	// With one of these two, the program runs without Delve, reports each find, and exits before the statement End.
	Last  *raftlabPattern
	Watch *raftlabWatchpoint
	End   int
}

// The program stops when this goroutine is at most so many calls deep, or leaves the student's code.
type raftlabFollowed struct {
	Serial uint64
	Depth  int
}

// Describes statements. A missing field allows all.
type raftlabPattern struct {
	Node *int
	// The group of that node; empty for the one that the panel shows.
	Group string
	Sites raftlabSiteList
	// The sites with which the goroutine may have entered the student's code.
	Entries raftlabSiteList
}

// In ascending order.
type raftlabSiteList []int

func (list raftlabSiteList) has(site int) bool {
	at := sort.SearchInts(list, site)
	return at < len(list) && list[at] == site
}

func (pattern *raftlabPattern) fits(routine *raftlabRoutine, site int) bool {
	if pattern == nil {
		return false
	}
	node, group := raftlabNodeOf(routine)
	return (pattern.Node == nil || *pattern.Node == node && pattern.Group == group) &&
		(pattern.Sites == nil || pattern.Sites.has(site)) &&
		(pattern.Entries == nil || pattern.Entries.has(routine.entry))
}

// Is empty unless the lab is sharded.
var raftlabShownGroup = os.Getenv("RAFTLAB_GROUP")

// The node is -1 if the goroutine works for none. The group is as in a pattern.
func raftlabNodeOf(routine *raftlabRoutine) (node int, group string) {
	life := raftlabLives[routine.tag]
	switch {
	case life == nil:
		return -1, ""
	case life.member == nil:
		return life.node, ""
	case raftlabShownGroup == "" || raftlabShownGroup == life.member.group:
		return life.member.me, ""
	}
	return life.member.me, life.member.group
}

type raftlabObject = map[string]interface{}

type raftlabStops struct {
	requests, reports *os.File
	// What is read of a request that is still being written.
	unread  []byte
	request raftlabStopRequest
	// The last statement that has begun at each site.
	hits      []int
	foundStep int
	// The mark that raftlabWantedCall stands in place of.
	markOfCall int
}

func init() {
	open := func(name string, flag int) *os.File {
		file, err := os.OpenFile(name, flag, 0)
		if err != nil {
			panic(err)
		}
		return file
	}
	folder := os.Getenv("RAFTLAB_DEBUG")
	stops := &raftlabStops{
		requests: open(filepath.Join(folder, "orders"), os.O_RDONLY),
		reports:  open(filepath.Join(folder, "reports"), os.O_WRONLY|os.O_APPEND),
	}
	raftlabDebugger = stops
	// The recorder knows the nodes only while it has a file. Opened like this, it starts no watchdog.
	raftlabOpen()
	raftlab.file = open(os.DevNull, os.O_WRONLY)
	raftlabPrints.isUsedUp, raftlabChanges.isUsedUp, raftlabHandlings.isUsedUp = true, true, true
	stops.readRequest()
	// The search for a last statement may have no end but that of an endless loop.
	if stops.request.Last != nil {
		return
	}
	runtime.RaftLabDebugged()
	if stops.request.Watch == nil {
		stops.wait(raftlabObject{"process": os.Getpid()})
	}
}

// The goroutine that handles the call of the request inherits this mark.
const raftlabWantedCall = -1

func (stops *raftlabStops) arrives(call int) {
	if call != 0 && call == stops.request.Call {
		stops.markOfCall = runtime.RaftLabMark()
		runtime.RaftLabSetMark(raftlabWantedCall)
	}
}

func (stops *raftlabStops) begins(routine *raftlabRoutine, before raftlabFrame) {
	depth := len(routine.frames)
	site, back := routine.frames[depth-1].site, before.statement
	if back == 0 && depth > 1 {
		back = routine.frames[depth-2].statement
	} else if back == 0 {
		routine.entry, routine.goID, back = site, runtime.RaftLabGoID(), runtime.RaftLabMark()
	}
	if back == raftlabWantedCall {
		back, stops.request.Statement = stops.markOfCall, raftlabStatements
	}
	if tag := runtime.RaftLabNode(); tag != routine.tag {
		routine.entry, routine.tag = site, tag
	}
	// A goroutine that this statement starts can so step back to it.
	runtime.RaftLabSetMark(raftlabStatements)
	if raftlabStatements%raftlabPollStatements == 0 {
		stops.readRequest()
	}
	request := &stops.request
	if request.End == raftlabStatements {
		os.Exit(1)
	}
	if request.Last.fits(routine, site) && (request.Last.Sites != nil || routine.step != stops.foundStep) {
		stops.foundStep = routine.step
		stops.report(raftlabObject{"statement": raftlabStatements, "step": routine.step})
	}
	if request.AfterStep == raftlabStatements {
		request.Follow = &raftlabFollowed{routine.serial, depth}
	}
	// Other goroutines pass their breakpoints during a step.
	counts := raftlabStatements > request.After && (request.Follow == nil || request.Follow.Serial == routine.serial)
	hasArrived := request.endsAt(routine, site)
	if isSure := hasArrived || counts && request.Breakpoints.has(site); isSure || counts && request.Conditional.has(site) {
		stops.stop(routine, raftlabHalt{site: site, back: back, hasArrived: hasArrived}, isSure)
	}
	for len(stops.hits) <= site {
		stops.hits = append(stops.hits, 0)
	}
	stops.hits[site] = raftlabStatements
}

func (request *raftlabStopRequest) endsAt(routine *raftlabRoutine, site int) bool {
	if request.Statement != 0 && raftlabStatements >= request.Statement {
		return true
	}
	if followed := request.Follow; followed != nil && followed.Serial == routine.serial {
		if request.AfterStep != 0 {
			return routine.step != request.AfterStep
		}
		return len(routine.frames) <= followed.Depth
	}
	return raftlabStatements > request.After && request.Next.fits(routine, site)
}

func (stops *raftlabStops) returns(routine *raftlabRoutine, last raftlabFrame) {
	depth, followed := len(routine.frames), stops.request.Follow
	if depth == 0 {
		runtime.RaftLabSetMark(0)
	}
	if followed == nil || followed.Serial != routine.serial {
		return
	}
	// After the end of f in f() + g(), a step does not enter g.
	if depth < followed.Depth && followed.Depth != raftlabAnyDepth {
		followed.Depth = depth
	}
	if depth == 0 && !raftlabIsPanicking() {
		stops.stop(routine, raftlabHalt{site: last.site, back: last.statement, hasArrived: true, isLeaving: true}, true)
	}
}

// The depth of Step Into.
const raftlabAnyDepth = 1 << 30

type raftlabHalt struct {
	site, back            int
	hasArrived, isLeaving bool
}

func (stops *raftlabStops) stop(routine *raftlabRoutine, halt raftlabHalt, isFull bool) {
	for {
		report := raftlabObject{
			"statement": raftlabStatements, "site": halt.site, "hasArrived": halt.hasArrived,
			"isLeaving": halt.isLeaving, "thread": raftlabThreadOf(routine, halt.back),
		}
		if isFull {
			report["others"], report["hits"] = raftlabThreadsBeside(routine), append([]int{}, stops.hits...)
		}
		if stops.wait(report); !stops.request.Stays {
			return
		}
		isFull = true
	}
}

// Back is the statement to which Step Back leads; 0 if there is none.
func raftlabThreadOf(routine *raftlabRoutine, back int) raftlabObject {
	life := raftlabLives[routine.tag]
	node, group := raftlabNodeOf(routine)
	return raftlabObject{
		"serial": routine.serial, "goroutine": routine.goID, "node": node, "group": group, "life": routine.tag,
		"isLeftOver": life != nil && life.isOver, "entry": routine.entry, "depth": len(routine.frames), "back": back,
	}
}

// The other goroutines of the clients, and of the nodes that run. If there are too many, those that have waited longest are left out.
func raftlabThreadsBeside(own *raftlabRoutine) []raftlabObject {
	var routines []*raftlabRoutine
	for _, routine := range raftlabRoutines {
		if life := raftlabLives[routine.tag]; routine != own && (life == nil && raftlabMembers.lives > 0 || life != nil && !life.isOver) {
			routines = append(routines, routine)
		}
	}
	latest := func(at int) int { return routines[at].frames[len(routines[at].frames)-1].statement }
	sort.Slice(routines, func(one int, other int) bool { return latest(one) > latest(other) })
	threads := []raftlabObject{}
	for at := 0; at < len(routines) && at < raftlabMaxThreads; at++ {
		threads = append(threads, raftlabThreadOf(routines[at], latest(at)))
	}
	return threads
}

// If Delve is gone, the breakpoint ends the program.
func (stops *raftlabStops) wait(report raftlabObject) {
	stops.report(report)
	runtime.Breakpoint()
	stops.readRequest()
}

func (stops *raftlabStops) report(report raftlabObject) {
	text, _ := json.Marshal(report)
	if _, err := stops.reports.Write(append(text, '\n')); err != nil {
		panic(err)
	}
}

// Only the newest request counts.
func (stops *raftlabStops) readRequest() {
	var room [4096]byte
	for count := len(room); count == len(room); {
		count, _ = stops.requests.Read(room[:])
		stops.unread = append(stops.unread, room[:count]...)
	}
	lines := bytes.Split(stops.unread, []byte("\n"))
	if len(lines) == 1 {
		return
	}
	stops.request, stops.unread = raftlabStopRequest{}, lines[len(lines)-1]
	if err := json.Unmarshal(lines[len(lines)-2], &stops.request); err != nil {
		panic(err)
	}
}
