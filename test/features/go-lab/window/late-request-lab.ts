import assert from "node:assert/strict";
import { brokenLab } from "./broken-lab.ts";

/** The nodes have no timers, and each step ends before the next begins. So every seed gives the same steps. */
const onlyTest = `package raft

import (
	"testing"
	"time"
)

func TestLateRequest2B(t *testing.T) {
	c := makeCluster(t, 3, true, false)
	first := c.nodes[0].(*Raft)
	first.mu.Lock()
	first.elect()
	first.mu.Unlock()
	for command := 101; command <= 102; command++ {
		time.Sleep(time.Second)
		first.Start(command)
	}
	time.Sleep(time.Second)
	late := AppendEntriesArgs{Term: 1, Entries: []Entry{{1, 101}}}
	first.peers[1].Call("Raft.AppendEntries", &late, &AppendEntriesReply{})
	time.Sleep(time.Second)
}
`;

/** A lab that prints, and in whose only test a late request of node 0 removes entry 2 from node 1. */
export async function lateRequestLab(): Promise<Readonly<Record<string, string>>> {
  const lab = await brokenLab("late-request-keeps-log");
  const changed = (
    path: string,
    ...changes: readonly (readonly [piece: string, text: string])[]
  ) => {
    let text = lab[path] ?? "";
    for (const [piece, other] of changes) {
      assert(text.includes(piece), `${path} has no ${piece}`);
      text = text.replace(piece, other);
    }
    return { [path]: text };
  };
  return {
    ...lab,
    ...changed(
      "src/raft/raft.go",
      ["\tgo rf.tick()\n", ""],
      // The mistake as a student would write it.
      ['if broken == "late-request-keeps-log" {', "if rf.last() > prev+len(entries) {"],
    ),
    ...changed("src/raft/util.go", ["Debug = false", "Debug = true"]),
    "src/raft/test_test.go": onlyTest,
  };
}
