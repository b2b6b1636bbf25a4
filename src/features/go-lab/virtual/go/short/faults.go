package labrpc

// The faults of a script. The paper allows them all: messages are lost, delayed or reordered, and nodes crash.

import "math/bits"

// What a link does with a message.
type raftlabLinkFilter int

const (
	raftlabDeliver raftlabLinkFilter = iota
	raftlabDrop
	raftlabDelay
	// The link holds one message, and lets the later ones overtake it.
	raftlabDelayNext
)

// The way from a caller to a node, and back.
type raftlabWire struct {
	requests, replies raftlabLinkFilter
	lastMethod        string
}

func (round *raftlabRound) fault(letter byte, nodes raftlabNodes) {
	all := round.allNodes()
	if nodes == 0 {
		return
	}
	switch letter {
	case 'P':
		round.restartAllBut(0)
		if round.mendLinks() {
			round.log("fault", "Now the network cuts only %v off.", nodes)
		} else if bits.OnesCount(uint(nodes)) == 1 {
			round.logAct("fault", bits.TrailingZeros(uint(nodes)), "isCutOff", 0, "")
		} else {
			round.log("fault", "The network cuts %v off.", nodes)
		}
		round.separate(nodes, all&^nodes, raftlabDrop)
	case 'Z':
		round.heal(0)
		round.log("fault", "The network holds back all messages between %v and the others.", nodes)
		round.separate(nodes, all&^nodes, raftlabDelay)
	case 'L':
		if leader := round.nodesOf(1); nodes&^leader != 0 {
			round.log("fault", "The network cuts %v off from %v.", leader, nodes&^leader)
			round.separate(leader, nodes&^leader, raftlabDrop)
		}
	case 'X':
		round.log("fault", "The network loses the replies of %v.", nodes)
		round.eachWire(all, nodes, func(wire *raftlabWire) { wire.replies.worsen(raftlabDrop) })
	case 'Y':
		round.log("fault", "The network holds back the replies of %v.", nodes)
		round.eachWire(all, nodes, func(wire *raftlabWire) { wire.replies.worsen(raftlabDelay) })
	case 'Q':
		round.eachWire(round.nodesOf(1), nodes, func(wire *raftlabWire) { wire.requests.worsen(raftlabDelayNext) })
	case 'A':
		round.eachWire(all, nodes, func(wire *raftlabWire) { wire.replies.worsen(raftlabDelayNext) })
	case 'R':
		round.eachNode(nodes, round.crashAndRestart)
	case 'D':
		round.heal(nodes)
		round.eachNode(nodes, round.crashAndStayDown)
	case 'H':
		round.heal(0)
	}
	round.recordLinks()
}

func (filter *raftlabLinkFilter) worsen(to raftlabLinkFilter) {
	if *filter == raftlabDeliver {
		*filter = to
	}
}

func (filter raftlabLinkFilter) isBlocked() bool {
	return filter == raftlabDrop || filter == raftlabDelay
}

func (round *raftlabRound) separate(some raftlabNodes, others raftlabNodes, filter raftlabLinkFilter) {
	block := func(wire *raftlabWire) { wire.requests, wire.replies = filter, filter }
	round.eachWire(some, others, block)
	round.eachWire(others, some, block)
}

// Makes all links whole, and restarts all nodes but those that stay down. Held messages are still held.
func (round *raftlabRound) heal(stayDown raftlabNodes) {
	if round.mendLinks() {
		round.log("step", "The network heals.")
	}
	round.restartAllBut(stayDown)
}

func (round *raftlabRound) mendLinks() (wasBlocked bool) {
	round.eachWire(round.allNodes(), round.allNodes(), func(wire *raftlabWire) {
		wasBlocked = wasBlocked || wire.requests.isBlocked() || wire.replies.isBlocked()
		wire.requests, wire.replies = raftlabDeliver, raftlabDeliver
	})
	return wasBlocked
}

func (round *raftlabRound) restartAllBut(stayDown raftlabNodes) {
	round.eachNode(round.allNodes()&^stayDown, func(node *raftlabPeer) {
		if node.isDown {
			round.logAct("step", node.number, "restarts", 0, "")
			round.start(node.number, node)
		}
	})
}

func (round *raftlabRound) endFaults() {
	round.heal(0)
	round.release(round.allNodes())
	round.endPauses()
	round.recordLinks()
}

func (round *raftlabRound) crashAndRestart(node *raftlabPeer) {
	if !node.isDown {
		round.logReboot(node)
		round.crash(node)
		round.start(node.number, node)
	}
}

func (round *raftlabRound) crashAndStayDown(node *raftlabPeer) {
	if !node.isDown {
		round.logAct("fault", node.number, "crashes", 0, "")
		round.crash(node)
	}
}

func (round *raftlabRound) logReboot(node *raftlabPeer) {
	if call := round.answered; call != nil && call.to == node {
		round.log("fault", "Node %d crashes just after its reply to node %d's %s, and restarts.", node.number, call.from.number, call.method)
	} else {
		round.logAct("fault", node.number, "reboots", 0, "")
	}
}

func (round *raftlabRound) eachNode(nodes raftlabNodes, act func(*raftlabPeer)) {
	for number := range round.nodes {
		if nodes.has(number) {
			act(round.nodes[number])
		}
	}
}

func (round *raftlabRound) eachWire(callers raftlabNodes, called raftlabNodes, act func(*raftlabWire)) {
	for from := range round.nodes {
		for to := range round.nodes {
			if from != to && callers.has(from) && called.has(to) {
				act(&round.links[from][to])
			}
		}
	}
}
