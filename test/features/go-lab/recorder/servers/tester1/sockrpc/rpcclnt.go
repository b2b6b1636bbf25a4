// Package sockrpc carries calls between processes.
package sockrpc

import (
	"net"
	"sync"
	"time"

	"standin/labrpc"
	"standin/tester1/demux"
)

// RPCArgs is a call.
type RPCArgs struct {
	Method string
	Args   []byte
}

// RPCClnt calls another process.
type RPCClnt struct {
	mu   sync.Mutex
	wire demux.TransportI
	last demux.Ttag
	// The calls that wait for a reply; nil after the other process has ended.
	open map[demux.Ttag]chan []byte
}

// Dial waits until a process listens at path.
func Dial(path string) *RPCClnt {
	c := &RPCClnt{wire: demux.NewTransport(socketTo(path)), open: map[demux.Ttag]chan []byte{}}
	go c.read()
	return c
}

func socketTo(path string) net.Conn {
	for tries := 0; ; tries++ {
		socket, err := net.Dial("unix", path)
		if err == nil {
			return socket
		}
		if tries == 1000 {
			panic(err)
		}
		time.Sleep(10 * time.Millisecond)
	}
}

func (c *RPCClnt) read() {
	for {
		number, text, _, err := c.wire.ReadCall()
		c.mu.Lock()
		if err != nil {
			for _, reply := range c.open {
				close(reply)
			}
			c.open = nil
			c.mu.Unlock()
			return
		}
		c.open[number] <- text
		delete(c.open, number)
		c.mu.Unlock()
	}
}

// RPC returns false if the other process ends before it has replied.
func (c *RPCClnt) RPC(method string, args []byte) ([]byte, bool) {
	req, reply := &RPCArgs{method, args}, make(chan []byte, 1)
	c.mu.Lock()
	if c.open == nil {
		close(reply)
	} else {
		c.last++
		c.open[c.last] = reply
		c.wire.WriteCall(c.last, labrpc.Marshall(req), true)
	}
	c.mu.Unlock()
	text, ok := <-reply
	return text, ok
}

// RPCMarshall is RPC with values in place of bytes.
func (c *RPCClnt) RPCMarshall(method string, args interface{}, reply interface{}) bool {
	text, ok := c.RPC(method, labrpc.Marshall(args))
	if ok {
		labrpc.Unmarshall(text, reply)
	}
	return ok
}
