package sockrpc

// The tester and its servers talk through Unix sockets. The system decides when a socket delivers, so no
// seed could repeat a run. Here a socket is a pair of queues in memory.
//
// The scheduler may drop a goroutine of a killed server wherever it switches. It never switches while
// raftlabSockets is locked, so no such goroutine takes the lock with it.

import (
	"io"
	"net"
	"runtime"
	"sync"
	"unsafe"
)

var raftlabSockets = struct {
	sync.Mutex
	listeners map[string]*raftlabListener
	// What the system would close when a process ends.
	open map[int][]io.Closer
}{listeners: map[string]*raftlabListener{}, open: map[int][]io.Closer{}}

// The caller holds the lock.
func raftlabOwn(process int, socket io.Closer) {
	raftlabSockets.open[process] = append(raftlabSockets.open[process], socket)
}

// RaftLabCloseAll closes the sockets of a process that has ended, so that calls to it fail.
func RaftLabCloseAll(process int) {
	raftlabSockets.Lock()
	open := raftlabSockets.open[process]
	delete(raftlabSockets.open, process)
	raftlabSockets.Unlock()
	for _, socket := range open {
		socket.Close()
	}
}

// The tester only accepts and closes, so the other methods of net.Listener are left out.
type raftlabListener struct {
	net.Listener
	name    string
	process int
	changed *sync.Cond
	waiting []*raftlabConnection
}

func raftlabListen(_ string, name string) (net.Listener, error) {
	raftlabSockets.Lock()
	defer raftlabSockets.Unlock()
	listener := &raftlabListener{
		name:    name,
		process: runtime.RaftLabProcess(),
		changed: sync.NewCond(&raftlabSockets),
	}
	raftlabSockets.listeners[name] = listener
	raftlabOwn(listener.process, listener)
	return listener, nil
}

func (l *raftlabListener) Accept() (net.Conn, error) {
	raftlabSockets.Lock()
	defer raftlabSockets.Unlock()
	for len(l.waiting) == 0 {
		if raftlabSockets.listeners[l.name] != l {
			return nil, net.ErrClosed
		}
		l.changed.Wait()
	}
	first := l.waiting[0]
	l.waiting = l.waiting[1:]
	return first, nil
}

func (l *raftlabListener) Close() error {
	raftlabSockets.Lock()
	defer raftlabSockets.Unlock()
	if raftlabSockets.listeners[l.name] == l {
		delete(raftlabSockets.listeners, l.name)
	}
	l.changed.Broadcast()
	return nil
}

func raftlabDial(_ string, name string) (net.Conn, error) {
	raftlabSockets.Lock()
	defer raftlabSockets.Unlock()
	listener := raftlabSockets.listeners[name]
	if listener == nil {
		return nil, net.ErrClosed
	}
	there := &raftlabQueue{changed: sync.NewCond(&raftlabSockets)}
	back := &raftlabQueue{changed: sync.NewCond(&raftlabSockets)}
	near, far := &raftlabConnection{in: back, out: there}, &raftlabConnection{in: there, out: back}
	raftlabOwn(runtime.RaftLabProcess(), near)
	raftlabOwn(listener.process, far)
	listener.waiting = append(listener.waiting, far)
	listener.changed.Broadcast()
	return near, nil
}

type raftlabConnection struct {
	net.Conn
	in, out *raftlabQueue
	// The rest of the last call, if the tester reads bytes.
	unread []byte
}

type raftlabQueue struct {
	changed  *sync.Cond
	calls    []raftlabCall
	isClosed bool
}

type raftlabCall struct {
	tag  raftlabTag
	data []byte
	isOk bool
	// By this, the debugger knows the call that a handler has, and steps back to its caller.
	mark int
	// By this, the recorder ties a client's call to what its handler does.
	label unsafe.Pointer
}

//go:linkname raftlabLabel runtime/pprof.runtime_getProfLabel
func raftlabLabel() unsafe.Pointer

//go:linkname raftlabSetLabel runtime/pprof.runtime_setProfLabel
func raftlabSetLabel(label unsafe.Pointer)

func (c *raftlabConnection) ReadCall() (raftlabTag, []byte, bool, error) {
	raftlabSockets.Lock()
	defer raftlabSockets.Unlock()
	for len(c.in.calls) == 0 {
		if c.in.isClosed {
			return 0, nil, false, io.EOF
		}
		c.in.changed.Wait()
	}
	first := c.in.calls[0]
	c.in.calls = c.in.calls[1:]
	runtime.RaftLabSetMark(first.mark)
	raftlabSetLabel(first.label)
	return first.tag, first.data, first.isOk, nil
}

func (c *raftlabConnection) WriteCall(tag raftlabTag, data []byte, isOk bool) error {
	raftlabSockets.Lock()
	defer raftlabSockets.Unlock()
	if c.out.isClosed {
		return io.ErrClosedPipe
	}
	c.out.calls = append(c.out.calls, raftlabCall{tag, data, isOk, runtime.RaftLabMark(), raftlabLabel()})
	c.out.changed.Broadcast()
	return nil
}

// As with a socket, the other side can still read what this side has written.
func (c *raftlabConnection) Close() error {
	raftlabSockets.Lock()
	defer raftlabSockets.Unlock()
	c.in.calls = nil
	c.in.isClosed, c.out.isClosed = true, true
	c.in.changed.Broadcast()
	c.out.changed.Broadcast()
	return nil
}
