package sockrpc

import "bytes"

// Joins the name of a method and its arguments. This saves an encoder and a decoder for each call.
func raftlabPack(request *RPCArgs) []byte {
	return append([]byte(request.Method+" "), request.Args...)
}

func raftlabUnpack(packed []byte, request *RPCArgs) {
	space := bytes.IndexByte(packed, ' ')
	request.Method, request.Args = string(packed[:space]), packed[space+1:]
}
