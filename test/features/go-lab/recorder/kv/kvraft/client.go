package kvraft

import (
	"math/rand"
	"time"

	"standin/kvraft1/rsm"
	"standin/labrpc"
)

type Clerk struct {
	ends                []*labrpc.ClientEnd
	who, serial, leader int
	// If it is set, it runs after the next answer, and the clerk acts as if that answer had been lost.
	mishap func()
}

func makeClerk(ends []*labrpc.ClientEnd) *Clerk { return &Clerk{ends: ends, who: rand.Int()} }

func (ck *Clerk) Get(key string) string { return ck.send(key, "") }

func (ck *Clerk) Append(key string, value string) { ck.send(key, value) }

func (ck *Clerk) send(key string, value string) string {
	ck.serial++
	for ; ; ck.leader = (ck.leader + 1) % len(ck.ends) {
		receipt := ck.call(Order{key, value, ck.who, ck.serial})
		if mishap := ck.mishap; receipt.Err == "OK" && mishap != nil {
			ck.mishap = nil
			mishap()
		} else if receipt.Err == "OK" {
			return receipt.Text
		}
		time.Sleep(20 * time.Millisecond)
	}
}

func (ck *Clerk) call(order Order) Receipt {
	end, receipts := ck.ends[ck.leader], make(chan Receipt, 1)
	call := func() {
		receipt := Receipt{}
		end.Call("Server.Serve", &order, &receipt)
		receipts <- receipt
	}
	if rsm.Disguise == "another goroutine calls the server" {
		go call()
	} else {
		call()
	}
	return <-receipts
}
