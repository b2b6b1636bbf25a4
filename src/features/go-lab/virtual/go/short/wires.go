package labrpc

// Carries the calls of the short test, in place of the lab's network. It keeps that network's promises: no
// message is duplicated or changed, every call returns, and no request reaches a later life of its node.

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"runtime"
	"strings"
	"time"
)

const (
	raftlabMaxNodes = 5
	// A Raft that sends without any pause would never end its round.
	raftlabMaxRequests = 20000
)

type raftlabWires struct {
	// Only the recorder uses it, to know the round.
	network *Network
	links   [raftlabMaxNodes][raftlabMaxNodes]raftlabWire
	// A message takes a millisecond, and up to this many more.
	travelMillis int
	// A lost call fails within this time, or within 100 ms if that is more.
	maxLossMillis int
	requests      int
	held          []*raftlabRPC
	// The call whose handler returns at this moment.
	answered *raftlabRPC
}

// The name of a ClientEnd in the short test.
type raftlabPort struct {
	from *raftlabPeer
	to   int
	name string
	// What the recording says about its link.
	isEnabled bool
}

func (port *raftlabPort) String() string { return port.name }

// One RPC in flight.
type raftlabRPC struct {
	from, to    *raftlabPeer
	method      string
	args, reply reflect.Value
	// The call as the recorder knows it. Its channel gets the result.
	request reqMsg
	// The debugger steps back from the handler to this step of the caller.
	mark int
	// Delivers its request or its reply, while the network holds that.
	arrive func()
}

// Is the body of the lab's Call while a round is played.
func (round *raftlabRound) call(end *ClientEnd, method string, args interface{}, reply interface{}) bool {
	port := end.endname.(*raftlabPort)
	if port.from.isDown || round.isOver {
		select {}
	}
	rpc := &raftlabRPC{from: port.from, to: round.nodes[port.to], method: method[strings.LastIndex(method, ".")+1:]}
	rpc.request = reqMsg{endname: port, svcMeth: method, replyCh: raftlabMadeInStep(make(chan replyMsg, 1))}
	rpc.args = reflect.New(reflect.Indirect(reflect.ValueOf(args)).Type())
	round.copy(args, rpc.args.Interface())
	rpc.request.args = raftlabRecordedBytes(args)
	own := runtime.RaftLabMark()
	raftlabCall(round.network, rpc.request)
	rpc.mark = runtime.RaftLabMark()
	runtime.RaftLabSetMark(own)
	if round.requests++; round.requests > raftlabMaxRequests {
		round.end("stalled", "The nodes send 20,000 requests, and not all of them apply a command.")
	}
	round.lookAt(port.from)
	round.send(rpc, &round.wireOf(rpc).requests, func() { round.handle(rpc) })
	round.interruptSender(rpc)
	result := <-rpc.request.replyCh
	if result.ok {
		round.copy(rpc.reply.Interface(), reply)
	}
	return result.ok
}

func (round *raftlabRound) wireOf(rpc *raftlabRPC) *raftlabWire {
	return &round.links[rpc.from.number][rpc.to.number]
}

// A link that is cut also loses the messages that are on their way.
func (round *raftlabRound) send(rpc *raftlabRPC, filter *raftlabLinkFilter, arrive func()) {
	if *filter == raftlabDrop {
		round.drop(rpc)
		return
	}
	round.after(round.travelTime(), func() {
		switch *filter {
		case raftlabDeliver:
			arrive()
		case raftlabDrop:
			round.drop(rpc)
		case raftlabDelayNext:
			*filter = raftlabDeliver
			round.logHeld(rpc)
			fallthrough
		case raftlabDelay:
			rpc.arrive, round.held = arrive, append(round.held, rpc)
		}
	})
}

func (round *raftlabRound) travelTime() time.Duration {
	return time.Millisecond + raftlabMillisBelow(round.travelMillis+1)
}

func (round *raftlabRound) logHeld(rpc *raftlabRPC) {
	from, to := rpc.from.number, rpc.to.number
	if rpc.reply.IsValid() {
		round.log("fault", "The network holds back node %d's reply to node %d's %s.", to, from, rpc.method)
	} else {
		round.log("fault", "The network holds back node %d's %s to node %d.", from, rpc.method, to)
	}
}

// The held requests to these nodes arrive, and so do their held replies, in any order.
func (round *raftlabRound) release(nodes raftlabNodes) {
	var kept []*raftlabRPC
	count := 0
	for _, rpc := range round.held {
		if !nodes.has(rpc.to.number) {
			kept = append(kept, rpc)
			continue
		}
		round.after(round.travelTime()/2, rpc.arrive)
		if !rpc.addressee().isDown {
			count++
		}
	}
	switch {
	case count > 0 && len(kept) > 0:
		round.log("step", "The late messages to and from %v arrive.", nodes)
	case count > 1:
		round.log("step", "The late messages arrive.")
	case count == 1:
		round.log("step", "The late message arrives.")
	}
	round.held = kept
}

func (rpc *raftlabRPC) addressee() *raftlabPeer {
	if rpc.reply.IsValid() {
		return rpc.from
	}
	return rpc.to
}

func (round *raftlabRound) drop(rpc *raftlabRPC) {
	limit := 100
	if round.maxLossMillis > limit {
		limit = round.maxLossMillis
	}
	round.after(raftlabMillisBelow(limit), func() { rpc.finish(false) })
}

func (rpc *raftlabRPC) finish(isOk bool) {
	rpc.request.replyCh <- raftlabReply(rpc.request, replyMsg{ok: isOk})
}

func (round *raftlabRound) handle(rpc *raftlabRPC) {
	node := rpc.to
	if node.isDown || node.raft == nil {
		round.drop(rpc)
		return
	}
	handler := round.handlerOf(node, rpc.method)
	args, reply := rpc.args, reflect.New(handler.Type().In(2).Elem())
	if wanted := handler.Type().In(1); wanted != args.Type() {
		args = reflect.New(wanted).Elem()
		round.copy(rpc.args.Interface(), args.Addr().Interface())
	}
	// If the node crashes in the handler, this goroutine ends with it.
	runtime.RaftLabSetProcess(node.process)
	runtime.RaftLabSetMark(rpc.mark)
	node.handled = append(node.handled, rpc)
	raftlabHandle(rpc.request, func() replyMsg {
		handler.Call([]reflect.Value{reflect.ValueOf(node.raft), args, reply})
		rpc.reply = reflect.New(reply.Type().Elem())
		round.copy(reply.Interface(), rpc.reply.Interface())
		return replyMsg{ok: true, reply: raftlabRecordedBytes(reply.Interface())}
	})
	round.answer(rpc)
}

func (round *raftlabRound) answer(rpc *raftlabRPC) {
	wire := round.wireOf(rpc)
	round.send(rpc, &wire.replies, func() { rpc.finish(true) })
	event := raftlabReplies
	if wire.lastMethod != rpc.method && round.awaited == raftlabRepliesAnew {
		event = raftlabRepliesAnew
	}
	wire.lastMethod, round.answered = rpc.method, rpc
	round.happen(event, rpc.to.number)
	round.answered = nil
}

// To find a method by its name takes long.
var raftlabHandlers = map[string]reflect.Value{}

func (round *raftlabRound) handlerOf(node *raftlabPeer, name string) reflect.Value {
	if _, isKnown := raftlabHandlers[name]; !isKnown {
		method, exists := reflect.TypeOf(node.raft).MethodByName(name)
		if !exists || method.Type.NumIn() != 3 || method.Type.In(2).Kind() != reflect.Ptr {
			round.giveUp("your Raft has no handler " + name)
		}
		raftlabHandlers[name] = method.Func
	}
	return raftlabHandlers[name]
}

// One stream carries all messages, so gob describes each type only once.
var (
	raftlabStream  bytes.Buffer
	raftlabEncoder = gob.NewEncoder(&raftlabStream)
	raftlabDecoder = gob.NewDecoder(&raftlabStream)
)

// Copies as the lab's network does: fields in lower case are left out, and a zero overwrites nothing.
func (round *raftlabRound) copy(from interface{}, to interface{}) {
	var err error
	runtime.RaftLabAside(func() {
		if err = raftlabEncoder.Encode(from); err == nil {
			err = raftlabDecoder.Decode(to)
		}
	})
	if err != nil {
		round.giveUp("it cannot carry a message (" + err.Error() + ")")
	}
}

// The test does not fit this Raft. The caller never runs again.
func (round *raftlabRound) giveUp(why string) {
	round.end("unfit", why)
	select {}
}

// The message as the recorder expects it; nil without a recording.
func raftlabRecordedBytes(message interface{}) []byte {
	if raftlab.file == nil {
		return nil
	}
	var encoded bytes.Buffer
	runtime.RaftLabAside(func() { gob.NewEncoder(&encoded).Encode(message) })
	return encoded.Bytes()
}

func (round *raftlabRound) recordLinks() {
	for _, node := range round.nodes {
		for _, port := range node.ports {
			if isWhole := round.links[node.number][port.to].requests != raftlabDrop; isWhole != port.isEnabled {
				port.isEnabled = isWhole
				raftlabControl(round.network, "Enable", port, isWhole)
			}
		}
	}
}
