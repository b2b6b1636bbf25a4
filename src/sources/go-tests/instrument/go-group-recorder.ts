/**
 * The part of the Go recorder for the labs on top of Raft. It is appended to `goRecorder`, and `groups.ts`
 * makes sense of what it writes.
 *
 * These labs may have several groups, each with a node 0. So each life of a node gets a number of its own,
 * and the records of its saves have that number.
 */
export const goGroupRecorder = `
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
	raftlab.Lock()
	defer raftlab.Unlock()
	if life, ok := raftlab.nodes[raftlabService.channels[from.Pointer()]]; ok && raftlab.file != nil {
		raftlabApplied(life, message, func(command interface{}) string {
			return "{" + raftlabStrings.Join(raftlabFields("", raftlabReflect.ValueOf(command), 8), ", ") + "}"
		})
	}
}

// Lists the parts of a command that are the same on every node. The leader's copy has not been through the
// network, which drops addresses, zeros and fields in lower case. A service may be changing a map or a slice.
func raftlabFields(name string, v raftlabReflect.Value, depth int) (fields []string) {
	if !v.IsValid() || depth == 0 {
		return nil
	}
	switch kind := v.Kind(); {
	case kind == raftlabReflect.Ptr || kind == raftlabReflect.Interface:
		return raftlabFields(name, v.Elem(), depth-1)
	case kind == raftlabReflect.Struct:
		for i := 0; i < v.NumField(); i++ {
			if field := v.Type().Field(i); field.PkgPath == "" {
				fields = append(fields, raftlabFields(field.Name+": ", v.Field(i), depth-1)...)
			}
		}
	case kind == raftlabReflect.String && v.Len() > 0:
		return []string{name + v.String()}
	case kind <= raftlabReflect.Uint64 && !v.IsZero():
		return []string{name + raftlabFmt.Sprint(v.Interface())}
	}
	return fields
}
`;
