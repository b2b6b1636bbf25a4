package runtime

// RaftLabBeginRound lets one process run many seeds, because to start it takes longer than a short test. All
// chance begins anew, and so does the wall clock. Only the caller may be able to run.
func RaftLabBeginRound(seed uint64) {
	for purpose := range raftlabStreams {
		raftlabStreams[purpose] = raftlabMix(raftlabMix(seed) + uint64(purpose) + 1)
	}
	raftlabWallOffset = raftlabStart + int64(raftlabBelow(raftlabSecond)) - faketime
	raftlabChanceOfTurn = raftlabMix(seed)
	raftlabChooseNoise()
	getg().raftlab.rank = 0
}

// RaftLabPauseHook is called before the lab's code locks or sends, and may wait. It gets the place of the call for
// FuncForPC(pc - 1), and the address of the channel; 0 for a lock. It is nil unless a script pauses goroutines.
var RaftLabPauseHook func(pc uintptr, channel uintptr)

func raftlabOfferPause(pc uintptr, channel uintptr) {
	if RaftLabPauseHook != nil && raftlabIsInRun() && raftlabPlaceAt(pc).kind == raftlabInLab {
		RaftLabPauseHook(pc, channel)
	}
}
