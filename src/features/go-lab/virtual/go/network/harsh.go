package labrpc

// Harsh faults: more loss, delay and reordering between the nodes than the tester asks for.
//
// Blind chance rarely shows a missing check of a term, because the old reply must come back just when its
// caller is a candidate or the leader again. So the network follows the roles of each caller, which the
// names of the methods show, and waits for these moments.
//
// It keeps the promises of the lab's network. No message is duplicated or changed, and every call returns.
// No message passes a link that was cut when it was sent. A reply is held only after the lab's network has
// let it pass, and is lost if a node crashes meanwhile. A crashed node may still run, and with a reply it
// could apply entries that the tester takes for those of its successor.

import (
	"bytes"
	"encoding/gob"
	"os"
	"runtime"
	"strings"
	"sync"
	"time"
)

// What a link does while its caller stays in one role and one term.
type raftlabFault int

const (
	raftlabFair raftlabFault = iota
	// The link loses all requests but the first few. A leader then reaches only some of its followers.
	raftlabBreaks
	// Requests take up to a second, and overtake each other.
	raftlabDelays
	// A vote waits until its candidate asks again, in a later term.
	raftlabKeepsVotes
	// Each reply comes just when the leader sends again. If it has a newer term, the leader steps down while
	// its goroutines for the other nodes have not run yet.
	raftlabInterrupts
)

// A link carries the calls of one node to another, until the caller restarts.
type raftlabLink struct {
	network   *Network
	isLeading bool
	// An office lasts from an election until the leader steps down. These count the offices, and the
	// requests that the caller has sent in its present role.
	offices, sent int
	// The fault was chosen in this cycle. A link that breaks lets `spared` requests pass.
	fault  raftlabFault
	cycle  time.Duration
	spared int
	// Replies are lost until then, or they would repair at once what an old reply has done.
	deafUntil time.Duration
	held      []*raftlabHeldReply
}

type raftlabHeldReply struct {
	kind raftlabReplyKind
	// The office of the leader in which it was held.
	office int
	// If not 0, it comes back with this request of the present office.
	dueAt   int
	release chan struct{}
}

type raftlabReplyKind int

const (
	raftlabVote raftlabReplyKind = iota
	raftlabInterruption
	raftlabRefusal
	raftlabSuccess
)

// How long a reply of each kind waits at most.
var raftlabLongestHold = [...]time.Duration{
	raftlabVote:         3 * time.Second,
	raftlabInterruption: 200 * time.Millisecond,
	raftlabRefusal:      30 * time.Second,
	raftlabSuccess:      30 * time.Second,
}

var raftlabIsHarsh = os.Getenv("RAFTLAB_FAULTS") == "harsh"

var raftlabHarsh struct {
	sync.Mutex
	// Each fault is in these lists as often as it is likely.
	ofCandidates, ofLeaders []raftlabFault
	// Whether some successes and some refusals wait until their leader is elected again.
	keepsSuccesses, keepsRefusals bool
	// A storm and the calm after it make a cycle. The calm lets the test go on.
	begin, storm, cycle time.Duration
	links               map[interface{}]*raftlabLink
}

func raftlabBelow(limit int) int { return int(runtime.RaftLabRandom() % uint64(limit)) }

func raftlabOneOf(choices ...int) int { return choices[raftlabBelow(len(choices))] }

func raftlabMillisBelow(limit int) time.Duration {
	return time.Duration(raftlabBelow(limit*1000)) * time.Microsecond
}

// Each seed leaves out some faults and favours others. All faults at once would only stop the cluster.
func raftlabChooseWeather() {
	harsh := &raftlabHarsh
	add := func(faults *[]raftlabFault, fault raftlabFault, weights ...int) {
		for weight := raftlabOneOf(weights...); weight > 0; weight-- {
			*faults = append(*faults, fault)
		}
	}
	add(&harsh.ofCandidates, raftlabFair, 4)
	add(&harsh.ofCandidates, raftlabDelays, 0, 0, 0, 1)
	add(&harsh.ofCandidates, raftlabKeepsVotes, 0, 0, 1, 3)
	add(&harsh.ofLeaders, raftlabFair, 1, 4)
	add(&harsh.ofLeaders, raftlabBreaks, 0, 1, 3)
	add(&harsh.ofLeaders, raftlabDelays, 0, 0, 2)
	add(&harsh.ofLeaders, raftlabInterrupts, 0, 2, 4)
	harsh.keepsSuccesses = raftlabBelow(4) > 0
	harsh.keepsRefusals = harsh.keepsSuccesses && raftlabBelow(3) > 0
	harsh.begin = raftlabMillisBelow(raftlabOneOf(200, 1500))
	harsh.storm = time.Duration(raftlabOneOf(1, 4, 30, 30)) * time.Second
	harsh.cycle = harsh.storm + 500*time.Millisecond + raftlabMillisBelow(2500)
	harsh.links = map[interface{}]*raftlabLink{}
}

// The time since the first storm began.
func raftlabStormTime() time.Duration {
	return time.Duration(runtime.RaftLabNanos()) - raftlabHarsh.begin
}

func raftlabIsStormy() bool {
	now := raftlabStormTime()
	return now >= 0 && now%raftlabHarsh.cycle < raftlabHarsh.storm
}

// The calls of clients are left alone.
func raftlabIsExposed(req reqMsg) bool {
	return raftlabIsHarsh && strings.HasPrefix(req.svcMeth, "Raft.")
}

func raftlabIsForVote(req reqMsg) bool {
	return strings.Contains(strings.ToLower(req.svcMeth), "vote")
}

// Is called in the goroutine of the caller, before the network gets its request.
func raftlabSends(endname interface{}) {
	if !raftlabIsHarsh {
		return
	}
	raftlabHarsh.Lock()
	defer raftlabHarsh.Unlock()
	if link := raftlabHarsh.links[endname]; link != nil {
		raftlabRelease(link, func(held *raftlabHeldReply) bool { return held.kind == raftlabInterruption })
	}
}

// Is called before the lab's network looks at a request, and may delay it.
func raftlabLoses(rn *Network, req reqMsg) bool {
	if !raftlabIsExposed(req) {
		return false
	}
	fault := raftlabFaultFor(rn, req)
	server := raftlabServerFor(rn, req)
	if server == nil {
		return false
	}
	switch fault {
	case raftlabBreaks:
		time.Sleep(raftlabMillisBelow(100))
		return true
	case raftlabDelays:
		time.Sleep(raftlabMillisBelow(1 + raftlabBelow(1000)))
		// A request never reaches a node that has started after it was sent.
		return raftlabServerFor(rn, req) != server
	}
	return false
}

// The server that a request would reach now; nil if its link is cut or its server is down.
func raftlabServerFor(rn *Network, req reqMsg) *Server {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	if !rn.enabled[req.endname] {
		return nil
	}
	return rn.servers[rn.connections[req.endname]]
}

// Notes a request, lets the replies go that have waited for it, and says what happens to it.
func raftlabFaultFor(rn *Network, req reqMsg) raftlabFault {
	harsh := &raftlabHarsh
	harsh.Lock()
	defer harsh.Unlock()
	if harsh.links == nil {
		raftlabChooseWeather()
	}
	link := harsh.links[req.endname]
	if link == nil {
		link = &raftlabLink{network: rn}
		harsh.links[req.endname] = link
	}
	// A candidate asks each node once in a term, and a node must be a candidate before it leads again.
	isLeading := !raftlabIsForVote(req)
	if !isLeading || !link.isLeading {
		link.isLeading, link.sent = isLeading, 0
	}
	link.sent++
	faults := harsh.ofCandidates
	if isLeading {
		faults = harsh.ofLeaders
		raftlabReturnOldReplies(link)
	} else {
		raftlabRelease(link, func(held *raftlabHeldReply) bool { return held.kind == raftlabVote })
	}
	if cycle := raftlabStormTime() / harsh.cycle; link.sent == 1 || link.cycle != cycle {
		link.fault, link.spared, link.cycle = faults[raftlabBelow(len(faults))], raftlabBelow(4), cycle
	}
	if !raftlabIsStormy() || link.fault == raftlabBreaks && link.sent <= link.spared {
		return raftlabFair
	}
	return link.fault
}

// Old replies come back early in a later office of their leader. A refusal comes first: many leaders only
// ever raise nextIndex after a success, so it must have gone back before an old success can show.
func raftlabReturnOldReplies(link *raftlabLink) {
	if link.sent == 1 {
		link.offices++
		refusalAt := 3 + raftlabBelow(4)
		successAt := refusalAt + 2 + raftlabBelow(3)
		for _, held := range link.held {
			held.dueAt = 0
			if held.kind == raftlabSuccess {
				held.dueAt = successAt
			} else if held.kind == raftlabRefusal {
				held.dueAt, refusalAt = refusalAt, 0
			}
		}
	}
	raftlabRelease(link, func(held *raftlabHeldReply) bool {
		if held.dueAt != 0 {
			link.deafUntil = raftlabStormTime() + 200*time.Millisecond
		}
		return held.dueAt == link.sent
	})
}

func raftlabIsDeaf(link *raftlabLink) bool {
	return link.isLeading && link.deafUntil != 0 && raftlabStormTime() < link.deafUntil
}

func raftlabRelease(link *raftlabLink, isDue func(*raftlabHeldReply) bool) {
	var kept []*raftlabHeldReply
	for _, held := range link.held {
		if isDue(held) {
			close(held.release)
		} else {
			kept = append(kept, held)
		}
	}
	link.held = kept
}

// Is called with the result that the lab's network is about to give to the caller, and may delay or lose it.
func raftlabHarshReply(req reqMsg, reply replyMsg) replyMsg {
	if !raftlabIsExposed(req) || !reply.ok {
		return raftlabReply(req, reply)
	}
	raftlabHarsh.Lock()
	link := raftlabHarsh.links[req.endname]
	held := raftlabHold(link, req, reply)
	if held == nil && raftlabIsDeaf(link) {
		reply = replyMsg{}
	}
	raftlabHarsh.Unlock()
	if held == nil {
		return raftlabReply(req, reply)
	}
	servers := raftlabServersOf(link.network)
	raftlabAwait(link, held)
	now := raftlabServersOf(link.network)
	for name, server := range servers {
		if now[name] != server {
			reply = replyMsg{}
		}
	}
	return raftlabReply(req, reply)
}

func raftlabServersOf(rn *Network) map[interface{}]*Server {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	servers := map[interface{}]*Server{}
	for name, server := range rn.servers {
		if server != nil {
			servers[name] = server
		}
	}
	return servers
}

func raftlabAwait(link *raftlabLink, held *raftlabHeldReply) {
	limit := time.NewTimer(raftlabLongestHold[held.kind])
	defer limit.Stop()
	select {
	case <-held.release:
	case <-limit.C:
		raftlabHarsh.Lock()
		defer raftlabHarsh.Unlock()
		raftlabRelease(link, func(each *raftlabHeldReply) bool { return each == held })
	}
}

// Decides whether the link holds a reply; nil if it does not.
func raftlabHold(link *raftlabLink, req reqMsg, reply replyMsg) *raftlabHeldReply {
	held := &raftlabHeldReply{office: link.offices, release: make(chan struct{})}
	isVote := raftlabIsForVote(req)
	switch {
	case !raftlabIsStormy():
		return nil
	case isVote && link.fault == raftlabKeepsVotes:
		held.kind = raftlabVote
	case isVote:
		return nil
	case raftlabHarsh.keepsSuccesses && raftlabWants(link, raftlabSuccess, 2) && raftlabIsSuccess(reply):
		held.kind = raftlabSuccess
	case raftlabHarsh.keepsRefusals && raftlabWants(link, raftlabRefusal, 1) && !raftlabIsSuccess(reply):
		held.kind = raftlabRefusal
	case link.fault == raftlabInterrupts && !raftlabIsDeaf(link):
		held.kind = raftlabInterruption
	default:
		return nil
	}
	link.held = append(link.held, held)
	return held
}

// A link keeps only a few replies of each office, chosen by chance. The others let the leader go on.
func raftlabWants(link *raftlabLink, kind raftlabReplyKind, most int) bool {
	for _, held := range link.held {
		if held.kind == kind && held.office == link.offices {
			most--
		}
	}
	return most > 0 && raftlabBelow(3) > 0
}

// If the reply has no field with the paper's name, chance decides.
func raftlabIsSuccess(reply replyMsg) bool {
	var fields struct{ Success bool }
	var err error
	runtime.RaftLabAside(func() { err = gob.NewDecoder(bytes.NewReader(reply.reply)).Decode(&fields) })
	return fields.Success || err != nil && raftlabBelow(2) == 0
}
