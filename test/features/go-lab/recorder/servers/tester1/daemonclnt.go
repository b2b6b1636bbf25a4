// Package tester is a tester of our own that starts each node as a process. It has those names and calls of
// the lab of 2026 at which virtual time changes that lab.
package tester

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"standin/tester1/sockrpc"
)

// MaxRaftState is above 0 in a node that takes snapshots.
var MaxRaftState int

func init() {
	flag.IntVar(&MaxRaftState, "max-raft-state", -1, "take snapshots")
}

// Process is a node as the test sees it.
type Process struct {
	*sockrpc.RPCClnt
	cmd *exec.Cmd
}

// Like the lab, this panics unless the test runs below a folder named src.
func path(name string, folder string) string {
	return folder[:strings.LastIndex(folder, "src")] + "src/main/" + name
}

// Start starts the program of a node. socket is that of the test, and ends are the names of the node's ends.
func Start(prog string, limit string, socket string, me string, ends []string, disk Disk) *Process {
	args := append([]string{"--max-raft-state=" + limit, socket, me}, ends...)
	cwd, _ := filepath.Abs(".")
	cmd := exec.Command(path(prog, cwd), args...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	if err := cmd.Start(); err != nil {
		panic(err)
	}
	own := socket + ends[0]
	p := &Process{sockrpc.Dial(own), cmd}
	os.Remove(own)
	p.RPCMarshall("Daemon.Begin", &disk, new(bool))
	return p
}

// Kill ends the process.
func (p *Process) Kill() {
	p.cmd.Process.Kill()
	p.cmd.Wait()
}
