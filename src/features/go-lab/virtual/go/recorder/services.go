// The part of the Go recorder that watches how the service uses a node: Start, snapshots, and the channel
// on which the node applies. It is appended to recorder.go, and records.ts reads what it writes.
//
// A node is known by its persister, because the tester gives it a new one at each restart. A snapshot is
// recorded by its size and its checksum only.

package labrpc

type raftlabDigest struct {
	size int
	hash uint32
}

var raftlabService = struct {
	snapshots map[interface{}]raftlabDigest
	channels  map[uintptr]interface{}
}{map[interface{}]raftlabDigest{}, map[uintptr]interface{}{}}

func raftlabDigestOf(snapshot []byte) raftlabDigest {
	return raftlabDigest{len(snapshot), raftlabCrc.ChecksumIEEE(snapshot)}
}

func raftlabSnapshot(digest raftlabDigest) {
	raftlabInt(digest.size)
	raftlabInt(int(digest.hash >> 1))
}

// Begins a record about the node that has this persister. Returns false if no running node has it.
func raftlabBeginService(persister interface{}, what string) bool {
	node, ok := raftlab.nodes[persister]
	if !ok || raftlab.file == nil {
		return false
	}
	raftlabBegin('v')
	raftlabInt(node)
	raftlabText(what)
	return true
}

// A crashed node may go on applying entries after its restart, but only on its old channel.
func raftlabIsOldChannel(channel interface{}) bool {
	persister, isKnown := raftlabService.channels[raftlabReflect.ValueOf(channel).Pointer()]
	_, isRunning := raftlab.nodes[persister]
	return isKnown && !isRunning
}

// RaftLabMake is called at the beginning of Make.
func RaftLabMake(persister interface{}, channel interface{}) {
	raftlab.Lock()
	defer raftlab.Unlock()
	for address, old := range raftlabService.channels {
		if _, isRunning := raftlab.nodes[old]; old != nil && !isRunning {
			raftlabService.channels[address] = nil
			delete(raftlabService.snapshots, old)
		}
	}
	if _, isRunning := raftlab.nodes[persister]; isRunning {
		raftlabService.channels[raftlabReflect.ValueOf(channel).Pointer()] = persister
	}
}

// RaftLabStart is deferred at the beginning of Start, with the addresses of its results.
func RaftLabStart(persister interface{}, command interface{}, index *int, term *int, isLeader *bool) {
	text := ""
	if *isLeader {
		text = raftlabCommandText(command)
	}
	if len(text) > 200 {
		text = text[:200]
	}
	raftlab.Lock()
	defer raftlab.Unlock()
	if raftlabBeginService(persister, "start") {
		raftlabText(text)
		raftlabInt(*index)
		raftlabInt(*term)
		raftlabBool(*isLeader)
		raftlabEnd()
	}
}

// RaftLabSnapshot is called at the beginning of Snapshot.
func RaftLabSnapshot(persister interface{}, index int, snapshot []byte) {
	digest := raftlabDigestOf(snapshot)
	raftlab.Lock()
	defer raftlab.Unlock()
	if raftlabBeginService(persister, "take") {
		raftlabInt(index)
		raftlabSnapshot(digest)
		raftlabEnd()
	}
}

// RaftLabCondInstall is deferred at the beginning of CondInstallSnapshot, with the address of its result.
func RaftLabCondInstall(persister interface{}, index int, isInstalled *bool) {
	raftlab.Lock()
	defer raftlab.Unlock()
	if !*isInstalled && raftlabBeginService(persister, "decline") {
		raftlabInt(index)
		raftlabEnd()
	}
}

// RaftLabSaveSnapshot is called where the persister receives a snapshot. Most saves repeat the last one.
func RaftLabSaveSnapshot(persister interface{}, snapshot []byte) {
	raftlabBeforeSave(persister)
	digest := raftlabDigestOf(snapshot)
	raftlab.Lock()
	defer raftlab.Unlock()
	if before, ok := raftlabService.snapshots[persister]; ok && before == digest {
		return
	}
	if raftlabBeginService(persister, "save") {
		raftlabService.snapshots[persister] = digest
		raftlabSnapshot(digest)
		raftlabEnd()
	}
}
