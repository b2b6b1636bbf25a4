// Notes1d is the process of a server without Raft.
package main

import (
	"log"
	"os"

	"standin/notes1"
	"standin/tester1"
)

func main() {
	log.Fatal(tester.InitDaemon(os.Args[1:], notes.NewServer))
}
