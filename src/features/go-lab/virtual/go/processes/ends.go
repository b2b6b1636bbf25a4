package labrpc

// RaftLabEnds takes the place of the network that each server makes for itself. The server needs that
// network only to make ends, and no message passes through it. The recorder would take a new network in
// the test's process for the beginning of a new test.
type RaftLabEnds struct{}

// MakeEnd makes an end that belongs to no network. The server then tells it how to reach the tester.
func (RaftLabEnds) MakeEnd(name interface{}) *ClientEnd {
	return &ClientEnd{endname: name}
}
