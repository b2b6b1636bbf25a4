package tester

import (
	"flag"
	"os"
	"strconv"
	"strings"
	"time"

	"standin/labrpc"
	"standin/tester1/sockrpc"
)

// Disk is what a node has saved.
type Disk struct {
	State    []byte
	Snapshot []byte
}

// Letter is a call from one node to another, or its reply.
type Letter struct {
	End    string
	Method string
	Text   []byte
	Ok     bool
}

// FstartServer makes a node. It returns the receivers of calls, by the name before the dot of their methods.
type FstartServer func(ends []*labrpc.ClientEnd, me int, disk Disk) map[string]interface{}

type daemon struct {
	rpcc      *sockrpc.RPCClnt
	ch        chan Disk
	persister Disk
	receivers map[string]interface{}
}

// Begin hands the node its disk, and waits until the node is made.
func (ds *daemon) Begin(disk *Disk, _ *bool) {
	ds.ch <- *disk
	<-ds.ch
}

func (ds *daemon) send(end string, method string, args []byte) ([]byte, bool) {
	reply := Letter{}
	ds.rpcc.RPCMarshall("Test.Forward", &Letter{End: end, Method: method, Text: args}, &reply)
	return reply.Text, reply.Ok
}

// InitDaemon runs a node until it is killed, or for a minute if the test has died before it could do that.
func InitDaemon(args []string, start FstartServer) error {
	flag.Parse()
	given := os.Args[1:]
	path, names := given[1], given[3:]
	me, err := strconv.Atoi(given[2])
	if err != nil {
		return err
	}
	ds := &daemon{rpcc: sockrpc.Dial(path), ch: make(chan Disk)}
	rpcc = ds.rpcc
	network := labrpc.MakeNetwork()
	var ends []*labrpc.ClientEnd
	for i, name := range names {
		ends = append(ends, network.MakeEnd(name))
		ends[i].SetCall(ds.send)
	}
	sockrpc.Listen(path+names[0], func(method string) interface{} {
		if method == "Daemon.Begin" {
			return ds
		}
		return ds.receivers[strings.Split(method, ".")[0]]
	})
	ds.persister = <-ds.ch
	ds.receivers = start(ends, me, ds.persister)
	close(ds.ch)
	time.Sleep(time.Minute)
	mep, _ := os.FindProcess(os.Getpid())
	mep.Kill()
	return nil
}
