package labrpc

// Which statements the handler of a request runs, and which of them write its reply.

import (
	"reflect"
	"runtime"
)

var raftlabHandlings = raftlabQuota{what: "handlings"}

type raftlabHandling struct {
	// The number of its first statement; 0 before that.
	first  int
	hasRun raftlabSites
	// Each site is here once, however often it runs.
	sites []int
	reply []raftlabVariable
}

// RaftLabAnswers is called after RaftLabCalled in each method that has the form of a handler.
//
//go:norace
func RaftLabAnswers(reply interface{}) {
	if raftlabHasInsight {
		runtime.RaftLabAside(func() { raftlabCatchUp().beginHandling(reflect.ValueOf(reply).Elem()) })
	}
}

func (routine *raftlabRoutine) beginHandling(reply reflect.Value) {
	isCalledByStudent := len(routine.frames) > 1
	if isCalledByStudent || reply.Kind() != reflect.Struct || !raftlabHandlings.isOpen() {
		return
	}
	fields := raftlabFieldsOf([]reflect.Type{reply.Type()}, "", nil)
	for i := range fields {
		fields[i].watch(reply)
	}
	routine.handling = &raftlabHandling{reply: fields}
}

func (handling *raftlabHandling) note(site int) {
	if handling.first == 0 {
		handling.first = raftlabStatements
	}
	if handling.hasRun.add(site) {
		handling.sites = append(handling.sites, site)
	}
}

// The last site is that of the handler itself, not of a function that it has called.
func (routine *raftlabRoutine) endHandling(lastSite int) {
	handling, life := routine.handling, raftlabCallersLife()
	routine.handling = nil
	if life == nil || life.isOver || life.net != raftlab.net || !raftlabHandlings.isOpen() {
		return
	}
	record := raftlabNewRecord('h').withInt(life.node).withInt(handling.first).withInt(routine.step)
	record = record.withInt(lastSite).withInts(handling.sites)
	for _, field := range handling.reply {
		if writes := field.watched.writes; len(writes) > 0 {
			record = record.withText(field.name).withWrites(writes)
		}
	}
	raftlabHandlings.write(record)
}
