package raft

import (
	raftlabShort "lab/labrpc"
	raftlabTesting "testing"
)

func TestRaftLabShort(t *raftlabTesting.T) { raftlabShort.RaftLabShortTest(t, Make) }
