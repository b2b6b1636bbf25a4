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
