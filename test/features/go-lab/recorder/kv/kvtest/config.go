// Package kvtest runs three servers of a stand-in service.
package kvtest

import (
	"fmt"
	"math/rand"
	"testing"
	"time"

	"standin/labrpc"
	"standin/raft"
)

// Starter makes a server, and returns the value that has its handlers.
type Starter func(ends []*labrpc.ClientEnd, me int, disk *raft.Persister) (interface{}, *raft.Raft)

type link struct {
	name     string
	from, to int
}

type Cluster struct {
	net   *labrpc.Network
	start Starter
	nodes [3]*raft.Raft
	disks [3]*raft.Persister
	links []link
}

func MakeCluster(t *testing.T, start Starter) *Cluster {
	c := &Cluster{net: labrpc.MakeNetwork(), start: start}
	c.net.Reliable(true)
	for i := range c.nodes {
		c.disks[i] = raft.MakePersister()
		c.boot(i)
	}
	return c
}

// Ends lead to all servers from the side of a node, or from outside if that is -1.
func (c *Cluster) Ends(from int) (ends []*labrpc.ClientEnd) {
	for to := range c.nodes {
		name := fmt.Sprint(rand.Int())
		ends = append(ends, c.net.MakeEnd(name))
		c.net.Connect(name, to)
		c.net.Enable(name, true)
		c.links = append(c.links, link{name, from, to})
	}
	return ends
}

func (c *Cluster) boot(i int) {
	handlers, node := c.start(c.Ends(i), i, c.disks[i])
	c.nodes[i] = node
	c.net.AddServer(i, labrpc.MakeServer(handlers))
}

// Restart crashes all nodes, and starts them again.
func (c *Cluster) Restart() {
	for i, node := range c.nodes {
		c.net.DeleteServer(i)
		node.Kill()
		c.disks[i] = c.disks[i].Copy()
	}
	for i := range c.nodes {
		c.boot(i)
	}
}

// Isolate cuts a node off from all that are not on its side. With -2, it heals all links.
func (c *Cluster) Isolate(node int) {
	for _, each := range c.links {
		c.net.Enable(each.name, (each.from == node) == (each.to == node))
	}
}

// Leader waits until one node leads.
func (c *Cluster) Leader() int {
	for ; ; time.Sleep(50 * time.Millisecond) {
		for i, node := range c.nodes {
			if _, isLeader := node.GetState(); isLeader {
				return i
			}
		}
	}
}

// Returns reports whether a call returns within two seconds after another one has run.
func Returns(call func(), meanwhile func()) bool {
	done := make(chan bool, 1)
	go func() {
		call()
		done <- true
	}()
	time.Sleep(20 * time.Millisecond)
	meanwhile()
	select {
	case <-done:
		return true
	case <-time.After(2 * time.Second):
		return false
	}
}
