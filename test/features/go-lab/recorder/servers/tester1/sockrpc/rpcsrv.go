package sockrpc

import (
	"net"
	"sync"

	"standin/labrpc"
	"standin/tester1/demux"
)

// Listen passes each call to the value that receiverOf returns for its method.
func Listen(path string, receiverOf func(method string) interface{}) net.Listener {
	listener, err := net.Listen("unix", path)
	if err != nil {
		panic(err)
	}
	go func() {
		for socket, err := listener.Accept(); err == nil; socket, err = listener.Accept() {
			go serve(demux.NewTransport(socket), receiverOf)
		}
	}()
	return listener
}

func serve(wire demux.TransportI, receiverOf func(method string) interface{}) {
	var writing sync.Mutex
	for {
		number, b, _, err := wire.ReadCall()
		if err != nil {
			return
		}
		go func() {
			var req RPCArgs
			labrpc.Unmarshall(b, &req)
			reply := labrpc.Handle(receiverOf(req.Method), req.Method, req.Args)
			writing.Lock()
			defer writing.Unlock()
			wire.WriteCall(number, reply, true)
		}()
	}
}
