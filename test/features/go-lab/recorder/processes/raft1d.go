// Raft1d is the process of one node.
package main

import (
	"os"

	"standin/raft1"
)

func main() {
	raft.Serve(os.Args[1], os.Args[2], os.Args[3:])
}
