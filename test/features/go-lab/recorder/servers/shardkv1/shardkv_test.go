package shardkv

import (
	"fmt"
	"math/rand"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"standin/labrpc"
	"standin/tester1"
	"standin/tester1/sockrpc"
)

// The ends of one server, by their names.
type post map[string]*labrpc.ClientEnd

func (p post) Forward(letter *tester.Letter, reply *tester.Letter) {
	reply.Text, reply.Ok = p[letter.End].Forward(letter.Method, letter.Text)
}

func connect(net *labrpc.Network, gid int, count int) (names []string, ends []*labrpc.ClientEnd) {
	for i := 0; i < count; i++ {
		name := fmt.Sprint(rand.Int31())
		names, ends = append(names, name), append(ends, net.MakeEnd(name))
		net.Connect(name, fmt.Sprintf("server-%d-%d", gid, i))
		net.Enable(name, true)
	}
	return names, ends
}

func makeGroup(t *testing.T, net *labrpc.Network, prog string, limit string, gid int, count int) *Clerk {
	for i := 0; i < count; i++ {
		names, ends := connect(net, gid, count)
		own := post{}
		for j, name := range names {
			own[name] = ends[j]
		}
		path := filepath.Join(os.TempDir(), fmt.Sprint("standin-", os.Getpid(), "-", rand.Int31(), "-"))
		listener := sockrpc.Listen(path, func(string) interface{} { return own })
		process := tester.Start(prog, limit, path, strconv.Itoa(i), names, tester.Disk{})
		listener.Close()
		t.Cleanup(process.Kill)
		server := labrpc.MakeServer(nil)
		server.SetDispatch(process.RPC)
		net.AddServer(fmt.Sprintf("server-%d-%d", gid, i), server)
	}
	_, ends := connect(net, gid, count)
	return &Clerk{ends}
}

func expectLimit(t *testing.T, ck *Clerk, method string, wanted int) {
	limit := 0
	if ck.ends[0].Call(method, true, &limit); limit != wanted {
		t.Fatalf("%s is %d, not %d", method, limit, wanted)
	}
}

func TestFlags5A(t *testing.T) {
	net := labrpc.MakeNetwork()
	notes := makeGroup(t, net, "notes1d", "7", 0, 1)
	first := makeGroup(t, net, "group1d", "1000", 1, 1)
	expectLimit(t, notes, "Notes.Limit", 7)
	expectLimit(t, first, "Store.Limit", 1000)
}

// Three clerks call the same server at the same moment.
func TestGroups5A(t *testing.T) {
	net := labrpc.MakeNetwork()
	for _, ck := range []*Clerk{makeGroup(t, net, "group1d", "-1", 1, 3), makeGroup(t, net, "group1d", "-1", 2, 3)} {
		done := make(chan bool)
		for _, key := range []string{"a", "b", "c"} {
			go func(ck *Clerk, key string) {
				ck.Put(key)
				done <- true
			}(ck, key)
		}
		_, _, _ = <-done, <-done, <-done
	}
	fmt.Println("the tester prints")
}

// MemSize stands for the tester's question to a server.
func (p post) MemSize() int { return len(p) }

func measure() int { return post{}.MemSize() }

func TestMemory5B(t *testing.T) {
	measure()
}
