// Package notes is a second kind of server. Like the store of a sharded lab's controller, it has no Raft.
package notes

import (
	"standin/labrpc"
	"standin/tester1"
)

type server struct{}

// NewServer makes the server of this process.
func NewServer([]*labrpc.ClientEnd, int, tester.Disk) map[string]interface{} {
	return map[string]interface{}{"Notes": &server{}}
}

// Limit answers with the server's flag.
func (s *server) Limit(_ *bool, limit *int) {
	*limit = tester.MaxRaftState
}
