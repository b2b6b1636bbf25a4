package sockrpc

import (
	"net"

	"lab/tester1/demux"
)

type raftlabTag = demux.Ttag

// The connection carries whole calls, not bytes. To turn a call into bytes, the tester makes a new encoder
// and a new decoder each time, and that would be most of the work of a run.
func raftlabTransport(connection net.Conn) demux.TransportI {
	return connection.(*raftlabConnection)
}
