// Package shardkv stands in for the sharded lab of 2026.
package shardkv

import (
	"fmt"
	"time"

	"standin/labrpc"
	"standin/shardkv1/group"
)

var puts int

// Clerk is a client of one group.
type Clerk struct{ ends []*labrpc.ClientEnd }

// Put returns when a server has stored the key.
func (ck *Clerk) Put(key string) {
	for i, isStored := 0, false; !isStored; i++ {
		ck.ends[i%len(ck.ends)].Call("Store.Put", &group.PutArgs{Key: key}, &isStored)
		time.Sleep(20 * time.Millisecond)
	}
	fmt.Println("stored", key)
}

// Count changes a package variable, which the clerks share in real time, too.
func (ck *Clerk) Count() { puts++ }
