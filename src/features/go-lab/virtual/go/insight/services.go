package labrpc

// In a lab on top of Raft: which node a goroutine of the service works for, and in which group that node is.

import (
	"reflect"
	"runtime"
	"strings"
)

// A node of a lab on top of Raft. There, the recorder's number is that of a life.
type raftlabMember struct {
	me    int
	group string
}

var (
	// Only for the debugger: the server to which each end leads, and the member that is being made with a persister.
	raftlabServers = map[interface{}]interface{}{}
	raftlabJoining = map[interface{}]*raftlabMember{}
)

// Is called at the beginning of the recorder's raftlabControl.
func raftlabBeforeControl(what string, values []interface{}) {
	if raftlabDebugger != nil && what == "Connect" {
		runtime.RaftLabAside(func() { raftlabServers[values[0]] = values[1] })
	}
}

// Is called at the beginning of the recorder's RaftLabMember. group-record-router.ts gives the groups the same names.
func raftlabBeforeMember(ends []*ClientEnd, me int, persister interface{}) {
	if raftlabDebugger == nil || len(ends) == 0 {
		return
	}
	runtime.RaftLabAside(func() {
		server, _ := raftlabServers[ends[0].endname].(string)
		member := &raftlabMember{me, "controller"}
		if parts := strings.Split(server, "-"); len(parts) == 3 && parts[0] == "server" {
			member.group = parts[1]
		}
		raftlabJoining[persister] = member
	})
}

// RaftLabServes is called after RaftLabCalled in each method of the service. If the receiver holds the Raft of a
// node, the goroutine works for that node until it leaves the student's code.
//
//go:norace
func RaftLabServes(receiver interface{}) {
	if raftlabHasInsight && runtime.RaftLabNode() == 0 {
		runtime.RaftLabAside(func() {
			runtime.RaftLabSetNode(raftlabTagIn(reflect.ValueOf(receiver), raftlabDeepestStruct))
		})
	}
}

// Returns 0 if no field leads to a Raft through so many structs.
func raftlabTagIn(value reflect.Value, depth int) int {
	if value.Kind() == reflect.Interface {
		value = value.Elem()
	}
	holder := reflect.Indirect(value)
	if holder.Kind() != reflect.Struct {
		return 0
	}
	if value.Kind() == reflect.Ptr && holder.Type().Name() == "Raft" {
		return raftlabTags[value.Pointer()]
	}
	for i := 0; depth > 0 && i < holder.NumField(); i++ {
		if tag := raftlabTagIn(holder.Field(i), depth-1); tag != 0 {
			return tag
		}
	}
	return 0
}
