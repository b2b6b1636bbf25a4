package tester

import "standin/tester1/sockrpc"

var rpcc *sockrpc.RPCClnt

// Tell calls the test from any goroutine of a node.
func Tell(method string, args interface{}) {
	rpcc.RPCMarshall(method, args, new(bool))
}
