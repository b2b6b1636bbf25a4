// Group1d is the process of one server of a group.
package main

import (
	"log"
	"os"

	"standin/shardkv1/group"
	"standin/tester1"
)

func main() {
	log.Fatal(tester.InitDaemon(os.Args[1:], group.NewServer))
}
