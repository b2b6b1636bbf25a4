package raft

// conventions.test.ts adds this file to a copy of the stand-in lab. The Raft stays the same, but writes its
// messages and its log in the way that the environment variable RAFT_STYLE names.

import "os"

var style = os.Getenv("RAFT_STYLE")

func emptyLog() []Entry {
	if style == "placeholder-has-term" {
		return []Entry{{Term: 1}}
	}
	return []Entry{{}}
}

func savedLog(log []Entry) []Entry {
	if style != "allocated-log" {
		return log
	}
	places := make([]Entry, 100)
	copy(places, log)
	return places
}

// BeatArgs is an AppendEntries that says nothing about the log.
type BeatArgs struct{ Term int }

// OneArgs has one command in place of a list. EntryTerm is 0 in a heartbeat.
type OneArgs struct {
	Term, IndexBeforeNewEntries, TermBeforeNewEntries, LeaderCommit, EntryTerm int
	Command                                                                    interface{}
}

// SyncArgs has names that tell nothing.
type SyncArgs struct {
	A, B, C, D int
	E          []Entry
}

func (rf *Raft) call(i int, method string, args interface{}, reply interface{}) bool {
	peer := rf.peers[i]
	if vote, ok := args.(*RequestVoteArgs); ok && style == "counts-from-0" {
		own := *vote
		own.LastLogIndex--
		return peer.Call("Raft.VoteFrom0", &own, reply)
	}
	a, ok := args.(*AppendEntriesArgs)
	if !ok {
		return peer.Call(method, args, reply)
	}
	switch style {
	case "heartbeat-has-minus-1":
		peer.Call(method, &AppendEntriesArgs{Term: a.Term, PrevLogIndex: -1}, &AppendEntriesReply{})
	case "only-a-term":
		return peer.Call("Raft.AppendNothing", &BeatArgs{a.Term}, reply)
	case "counts-from-0":
		own := *a
		own.PrevLogIndex--
		own.LeaderCommit--
		return peer.Call("Raft.AppendFrom0", &own, reply)
	case "one-command":
		one := OneArgs{a.Term, a.PrevLogIndex, a.PrevLogTerm, a.LeaderCommit, 0, nil}
		if len(a.Entries) > 0 {
			// The caller must count only the entry that is sent.
			a.Entries = a.Entries[:1]
			one.EntryTerm, one.Command = a.Entries[0].Term, a.Entries[0].Command
		}
		return peer.Call("Raft.AppendOne", &one, reply)
	case "own-names":
		return peer.Call("Raft.Sync", &SyncArgs{a.Term, a.PrevLogIndex, a.PrevLogTerm, a.LeaderCommit, a.Entries}, reply)
	}
	return peer.Call(method, args, reply)
}

// VoteFrom0 is RequestVote in a log whose first entry has the index 0.
func (rf *Raft) VoteFrom0(args *RequestVoteArgs, reply *RequestVoteReply) {
	args.LastLogIndex++
	rf.RequestVote(args, reply)
}

// AppendFrom0 is AppendEntries in a log whose first entry has the index 0.
func (rf *Raft) AppendFrom0(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	args.PrevLogIndex++
	args.LeaderCommit++
	rf.AppendEntries(args, reply)
}

// AppendNothing is the heartbeat of the lab's first part.
func (rf *Raft) AppendNothing(args *BeatArgs, reply *AppendEntriesReply) {
	rf.AppendEntries(&AppendEntriesArgs{Term: args.Term, PrevLogIndex: -1}, reply)
}

// AppendOne is AppendEntries with at most one entry.
func (rf *Raft) AppendOne(args *OneArgs, reply *AppendEntriesReply) {
	var entries []Entry
	if args.EntryTerm > 0 {
		entries = []Entry{{Term: args.EntryTerm, Command: args.Command}}
	}
	rf.Sync(&SyncArgs{args.Term, args.IndexBeforeNewEntries, args.TermBeforeNewEntries, args.LeaderCommit, entries}, reply)
}

// Sync is AppendEntries under another name.
func (rf *Raft) Sync(args *SyncArgs, reply *AppendEntriesReply) {
	rf.AppendEntries(&AppendEntriesArgs{Term: args.A, PrevLogIndex: args.B, PrevLogTerm: args.C, LeaderCommit: args.D, Entries: args.E}, reply)
}
