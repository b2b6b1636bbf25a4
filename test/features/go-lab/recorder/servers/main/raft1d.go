// Raft1d is the process of one node.
package main

import (
	"log"
	"os"

	"standin/raft1"
	"standin/tester1"
)

func main() {
	log.Fatal(tester.InitDaemon(os.Args[1:], raft.NewRfsrv))
}
