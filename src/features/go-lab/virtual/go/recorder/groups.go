// The part of the Go recorder for the labs on top of Raft. It is appended to recorder.go, and group-record-router.ts
// makes sense of what it writes.
//
// These labs may have several groups, each with a node 0. So each life of a node gets a number of its own,
// and the records of its saves have that number.

package labrpc

var raftlabMembers struct {
	net   *Network
	lives int
}

// RaftLabMember is called at the beginning of Make.
func RaftLabMember(ends []*ClientEnd, me int, persister interface{ ReadRaftState() []byte }) {
	state := persister.ReadRaftState()
	raftlab.Lock()
	defer raftlab.Unlock()
	if !raftlabOpen() {
		return
	}
	if raftlabMembers.net != raftlab.net {
		raftlabMembers.net = raftlab.net
		raftlab.nodes = map[interface{}]int{}
		raftlabService.snapshots = map[interface{}]raftlabDigest{}
	}
	raftlabMembers.lives++
	raftlab.nodes[persister] = raftlabMembers.lives
	raftlabBegin('m')
	raftlabInt(raftlabMembers.lives)
	raftlabInt(me)
	raftlabBool(len(state) == 0)
	raftlabInt(len(ends))
	for _, end := range ends {
		raftlabText(raftlabName(end.endname))
	}
	raftlabEnd()
	// The node may have saved once more between its crash and the tester's copy of its disk.
	if len(state) > 0 && raftlab.file != nil {
		raftlabBegin('S')
		raftlabInt(raftlabMembers.lives)
		raftlabData("save "+raftlabStrconv.Itoa(raftlabMembers.lives), state)
		raftlabEnd()
	}
}

// RaftLabReceive is called where a service receives from a channel that may be applyCh.
func RaftLabReceive(message interface{}, channel interface{}) {
	from := raftlabReflect.ValueOf(channel)
	if from.Kind() != raftlabReflect.Chan || raftlabReflect.ValueOf(message).Kind() != raftlabReflect.Struct {
		return
	}
	// A closed channel gives a message whose fields are all zero.
	if raftlabReflect.ValueOf(message).IsZero() {
		return
	}
	raftlab.Lock()
	defer raftlab.Unlock()
	if life, ok := raftlab.nodes[raftlabService.channels[from.Pointer()]]; ok && raftlab.file != nil {
		raftlabApplied(life, message, raftlabSummary)
	}
}
