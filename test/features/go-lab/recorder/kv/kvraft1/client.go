package kvraft

import (
	"time"

	"standin/kvraft1/rsm"
	"standin/labrpc"
)

type Clerk struct {
	ends   []*labrpc.ClientEnd
	leader int
	// The clerk acts as if the next answer had been lost.
	isDeaf bool
}

func (ck *Clerk) Get(key string) (string, int, string) {
	reply, _ := ck.send(Args{Key: key})
	return reply.Value, reply.Version, reply.Err
}

func (ck *Clerk) Put(key string, value string, version int) (err string) {
	reply, tries := ck.send(Args{key, value, version})
	if reply.Err == "ErrVersion" && tries > 1 && rsm.Bug != "never says ErrMaybe" {
		return "ErrMaybe"
	}
	return reply.Err
}

func (ck *Clerk) send(args Args) (Reply, int) {
	for tries := 1; ; tries++ {
		reply := Reply{}
		if ck.ends[ck.leader].Call("Server.Serve", &args, &reply) && reply.Err != "ErrWrongLeader" {
			if !ck.isDeaf {
				return reply, tries
			}
			ck.isDeaf = false
			continue
		}
		ck.leader = (ck.leader + 1) % len(ck.ends)
		time.Sleep(20 * time.Millisecond)
	}
}
