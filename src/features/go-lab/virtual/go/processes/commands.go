package tester

// The tester starts each server as a process, and kills it for a crash. Here a process is a family of
// goroutines: each goroutine belongs to the process of the one that has started it. After the kill, the
// scheduler runs none of them again. The test's own process has the number 0.

import (
	"flag"
	"fmt"
	"io"
	"log"
	"reflect"
	"runtime"
	"strings"
	"sync"
	"time"

	"lab/tester1/sockrpc"
)

// RaftLabPrograms has the function main of each kind of server, by the name of its program.
var RaftLabPrograms = map[string]func(){}

var raftlabProcesses struct {
	sync.Mutex
	// The process with the number 1 is the first.
	all []*raftlabProcess
}

type raftlabProcess struct {
	number int
	// Is closed when the server can take the tester's first call.
	ready  chan struct{}
	client *sockrpc.RPCClnt
	// As in os.Args, the name of the program comes first.
	args []string
	// Its own variable of each flag, by the address of the test's variable.
	flags map[uintptr]reflect.Value
}

// It has what the tester uses of exec.Cmd.
type raftlabCommand struct {
	Stdout, Stderr io.Writer
	Process        *raftlabProcess
	args           []string
}

// The tester no longer looks for the servers' program: it would panic in a folder that is not below src.
// The first two parameters only keep an import and a variable in use, or Go would refuse the tester's file.
func raftlabCommandFor(_ interface{}, _ string, program string, args ...string) *raftlabCommand {
	return &raftlabCommand{args: append([]string{program}, args...)}
}

func (c *raftlabCommand) Start() error {
	main := RaftLabPrograms[c.args[0]]
	if main == nil {
		return fmt.Errorf("Raft Lab has not found the program %s, so run this test in real time", c.args[0])
	}
	c.Process = &raftlabProcess{ready: make(chan struct{}), args: c.args, flags: raftlabFlagsIn(c.args[1:])}
	raftlabProcesses.Lock()
	raftlabProcesses.all = append(raftlabProcesses.all, c.Process)
	c.Process.number = len(raftlabProcesses.all)
	raftlabProcesses.Unlock()
	go func() {
		runtime.RaftLabSetProcess(c.Process.number)
		main()
		log.Fatal("the server has ended")
	}()
	// A real process is not up when the tester first calls it, and the tester tries again after this time.
	// So the nodes start as far apart as in real time.
	time.Sleep(100 * time.Millisecond)
	// The server listens before it has added its methods. An early call would end the test by our fault.
	<-c.Process.ready
	return nil
}

func (c *raftlabCommand) Wait() error {
	return nil
}

func (p *raftlabProcess) Kill() error {
	runtime.RaftLabKill(p.number)
	sockrpc.RaftLabCloseAll(p.number)
	return nil
}

// Reads a server's flags into new variables. The servers of one test may get different values.
func raftlabFlagsIn(args []string) map[uintptr]reflect.Value {
	variables := map[uintptr]reflect.Value{}
	set := flag.NewFlagSet("server", flag.ExitOnError)
	flag.VisitAll(func(each *flag.Flag) {
		shared := reflect.ValueOf(each.Value)
		if !strings.HasPrefix(shared.Type().String(), "*flag.") || shared.Elem().Kind() == reflect.Struct {
			return
		}
		own := reflect.New(shared.Type().Elem())
		variables[shared.Pointer()] = own
		set.Var(own.Interface().(flag.Value), each.Name, each.Usage)
		set.Set(each.Name, each.DefValue)
	})
	set.Parse(args)
	return variables
}

func raftlabOwnProcess() *raftlabProcess {
	raftlabProcesses.Lock()
	defer raftlabProcesses.Unlock()
	return raftlabProcesses.all[runtime.RaftLabProcess()-1]
}

// RaftLabFlag takes the address of a flag's variable, and returns that of the calling process's own one.
func RaftLabFlag(variable interface{}) interface{} {
	if runtime.RaftLabProcess() == 0 {
		return variable
	}
	shared := reflect.ValueOf(variable)
	return raftlabOwnProcess().flags[shared.Pointer()].Convert(shared.Type()).Interface()
}

// RaftLabArgs takes os.Args, and returns those of the calling process.
func RaftLabArgs(ofTest []string) []string {
	if runtime.RaftLabProcess() == 0 {
		return ofTest
	}
	return raftlabOwnProcess().args
}

func raftlabReady() {
	close(raftlabOwnProcess().ready)
}

// A real server keeps its connection to the tester in a package variable, and sends annotations through it.
func raftlabKeepClient(client *sockrpc.RPCClnt) {
	raftlabOwnProcess().client = client
}

func raftlabClient() *sockrpc.RPCClnt {
	return raftlabOwnProcess().client
}
