// The part of the Go side that looks for nodes that hang. hang-detector.ts checks what it writes.
//
// To take the stacks, Go stops all goroutines. So the watchdog looks only while the tester leaves the network
// alone, and it rests much longer than a look takes. It never touches a node, so it causes no data race.

package labrpc

// RaftLabMade is called in Make, and where a service is made. The address of a node shows which goroutines work for it.
func RaftLabMade(persister interface{}, node interface{}) {
	raftlab.Lock()
	defer raftlab.Unlock()
	v := raftlabReflect.ValueOf(node)
	me, ok := raftlab.nodes[persister]
	if !ok || raftlab.file == nil || v.Kind() != raftlabReflect.Ptr {
		return
	}
	raftlabFindLock(persister, v)
	raftlabBegin('M')
	raftlabInt(me)
	raftlabInt(int(v.Pointer()))
	raftlabInt(int(v.Type().Elem().Size()))
	raftlabEnd()
}

func raftlabWatch() {
	const tick = 500 * raftlabTime.Millisecond
	room := make([]byte, 1<<16)
	quiet, hasWritten := 0, false
	var written map[string]int
	for pause := tick; ; {
		raftlabTime.Sleep(pause)
		pause = tick
		raftlab.Lock()
		if quiet++; raftlab.isBusy {
			quiet, raftlab.isBusy = 0, false
		}
		hasService := raftlabMembers.lives > 0
		raftlab.Unlock()
		var stacks []byte
		begin := raftlabTime.Now()
		if quiet%4 == 1 || quiet > 0 && hasWritten {
			stacks = raftlabStacks(&room)
			if pause += 30 * raftlabTime.Since(begin); pause > 3*tick {
				pause = 3 * tick
			}
		}
		if !raftlabMayHang(stacks, hasService) {
			stacks = nil
		}
		var news string
		news, written = raftlabNews(stacks, written)
		raftlab.Lock()
		isOver := raftlab.file == nil
		// A record without stacks says that the wait is over.
		if !isOver && (stacks != nil || hasWritten) {
			raftlabBegin('G')
			raftlabText(news)
			raftlabHeldLocks(begin)
			raftlabEnd()
		}
		raftlab.Unlock()
		if isOver {
			return
		}
		hasWritten = stacks != nil
	}
}

// In a long hang, thousands of goroutines have the same stack at each look. Such a stack is replaced by "="
// and its place in the look before. Also returns the place of each stack in this look.
func raftlabNews(stacks []byte, before map[string]int) (string, map[string]int) {
	all := raftlabStrings.Split(string(stacks), "\n\n")
	places := make(map[string]int, len(all))
	for at, stack := range all {
		places[stack] = at
		if place, ok := before[stack]; ok && stack != "" {
			all[at] = "=" + raftlabStrconv.Itoa(place)
		}
	}
	return raftlabStrings.Join(all, "\n\n"), places
}

// Returns the stacks of all goroutines or of none, because the one that is left out could hold the lock.
func raftlabStacks(room *[]byte) []byte {
	for {
		if length := raftlabRuntime.Stack(*room, true); length < len(*room) {
			return (*room)[:length]
		}
		if len(*room) >= 1<<26 {
			return nil
		}
		*room = make([]byte, 4*len(*room))
	}
}

// Reports whether a goroutine waits for a lock, or a call of the tester or a service computes or waits for a channel.
func raftlabMayHang(stacks []byte, hasService bool) bool {
	for _, stack := range raftlabBytes.Split(stacks, []byte("\n\n")) {
		has := func(text string) bool { return raftlabBytes.Contains(stack, []byte(text)) }
		if has("Mutex).Lock(") || has("Mutex).RLock(") || hasService && has("[chan send") {
			return true
		}
		isCall := has("Snapshot(") || has("testing.tRunner(") && (has("Raft).") || has(".Make("))
		if isCall && (has("[chan ") || has("[select") || has("[runn")) {
			return true
		}
	}
	return false
}
