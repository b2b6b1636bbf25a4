// A copy of scenarios/puzzles. Do not edit it: `UPDATE=1 npm run check` writes it.

export const puzzleTexts = {
  "second-vote": `title   The second vote
story   node1 has won term 1 with the vote of node2, and node3 has heard nothing of it.
story   You are the network: no timer runs out and no message arrives until you say so.
goal    Make two leaders in one term.
shows   Two majorities always share a node. If that node votes only once in a term, only one candidate can win the term.
hint    A node starts an election when its timer runs out. Let the timer of node3 run out, once.
hint    node3 needs one more vote in term 1. node2 has voted already, but here it may vote again.
hint    Deliver the request from node3 to node2, and then the reply from node2 to node3. If node3 is past term 1, start over.

nodes   3
without one-vote-per-term
allow   wake n3 deliver

elect n1 by n2
lose all to all

win when two leaders in one term

solution
wake n3
deliver n3 to n2
deliver n2 to n3
`,
  "two-leaders": `title   Two leaders, and no rule broken
story   These three nodes have just started, and they keep every rule of Raft.
story   A friend of yours is sure that such a cluster can never have two leaders.
goal    Make two nodes be leaders at the same time.
shows   No promise is broken: Raft promises one leader per term, not one leader at a time (§5.2). The old leader can get nothing new committed, because a majority is in a newer term and refuses its requests.
hint    Elect any node first. How would it find out that it has been replaced?
hint    A leader steps down only when a message tells it of a newer term. You need not deliver every message.
hint    Elect node1 with the vote of node2. Then let the timer of node2 run out, elect it with the vote of node3, and deliver nothing more to node1.

nodes   3
allow   wake deliver

win when two leaders in different terms

solution
wake n1
deliver n1 to n2
deliver n2 to n1
wake n2
deliver n2 to n3
deliver n3 to n2
`,
  "forgotten-vote": `title   The forgotten vote
story   node1 and node3 are both candidates in term 1, so the vote of node2 decides.
story   node2 votes only once in a term, but its disk is slow, and it replies without waiting for it.
goal    Make both candidates win term 1.
shows   node2 forgot its first vote, and gave a second one. So a vote must be on the disk before anybody hears of it. Then a crash can erase only a vote that nobody has counted.
hint    node2 must vote twice, and it will not while it remembers its first vote.
hint    A crash erases all that is not on the disk yet. A reply that is on its way still arrives.
hint    Deliver one request to node2. Crash and restart node2 before its disk has saved the vote. Then deliver the other request, and both replies.

nodes   3
without save-before-answering
allow   deliver crash n2 restart n2 sync n2

wake n1 n3
lose n1 to n3
lose n3 to n1

win when two leaders in one term

solution
deliver n1 to n2
crash n2
restart n2
deliver n3 to n2
deliver n2 to n1
deliver n2 to n3
`,
  "hasty-leader": `title   The hasty leader
story   The three nodes record the payments of a bank, and Alice wants to pay in 100.
story   To save time, a leader confirms a payment as soon as it is on its own disk.
goal    Make Raft forget a payment that it confirmed.
shows   The bank confirmed Alice's payment, and has lost it. The other two nodes could elect a leader without the node that held it, so one copy was not enough. A leader must wait until a majority has stored the entry.
hint    Submit the payment, and look at the logs when Alice is told that it is committed.
hint    node2 and node3 can elect a leader without node1. A new leader overwrites entries that conflict with its own.
hint    Submit the payment, and deliver it to nobody. Elect node2 with the vote of node3. Then deliver the first entry of node2 to node1.

nodes   3
without majority-commits
allow   wake deliver submit "alice=100"

elect n1 by n2 n3
talk all

win when confirmed command overwritten

solution
submit "alice=100" to n1
wake n2
deliver n2 to n3
deliver n3 to n2
deliver n2 to n1 number 4
`,
  "seat-sold-twice": `title   One seat, sold twice
story   node1 and node2 have sold the last seat to Alice, while node3 was cut off and heard nothing.
story   Now Bob wants the seat, and a candidate here does not wait for the votes of others.
goal    Make node3 commit Bob's booking without Alice's.
shows   The seat is sold twice: to Alice, and to Bob. Nodes know an entry only by its index and its term. That is enough only if each term has at most one leader, which a majority has elected.
hint    node3 can become leader whenever you like. In which term will it lead?
hint    node3 still needs a second node to commit. A follower takes two entries with the same index and term for the same entry.
hint    Let the timer of node3 run out, and submit Bob's booking to node3. Then deliver the messages between node3 and node2 until node3 commits it.

nodes   3
node    n2 term 1 voted n1
without majority-elects
allow   wake deliver submit "seat=bob"

elect n1 by n2
talk n1 n2
submit "seat=alice" to n1
talk n1 n2
lose all to all

win when applied "seat=bob" on n3

solution
wake n3
submit "seat=bob" to n3
wake n3
deliver n3 to n2 number 3
deliver n2 to n3
`,
  "empty-handed-leader": `title   The empty-handed leader
story   The bank has learnt its lesson, and confirms a payment only when a majority has stored it.
story   But its nodes vote for the first candidate that asks, without a look at its log.
goal    Get Alice's payment confirmed, and elect a new leader that does not have it.
shows   The bank confirmed Alice's payment, and its new leader has never seen it. Every majority of voters includes a node that holds the payment. That helps only if this node refuses a candidate whose log is behind its own.
hint    How many nodes must store the payment before it is confirmed?
hint    One node can be left without the payment. Nothing keeps it from winning an election.
hint    Submit the payment, deliver it to node2 only, and deliver the reply. Then let the timer of node3 run out, and elect it with the vote of node2.

nodes   3
without up-to-date-log
allow   wake deliver submit "alice=100"

elect n1 by n2 n3
talk all

win when confirmed command lost

solution
submit "alice=100" to n1
deliver n1 to n2
deliver n2 to n1
wake n3
deliver n3 to n2
deliver n2 to n3
`,
  "old-leader": `title   Orders from the old leader
story   node3 leads term 2 of a shop's cluster, but node1 has not heard of it, and still leads term 1.
story   Two clerks want to set a price, and the followers obey a leader of any term.
goal    Get a price confirmed, and then make a node delete it from its log.
shows   A clerk was told that the price is set, and a node has thrown that price away. Nobody can stop an old leader from sending requests. It is harmless only if the others refuse a term that is older than their own.
hint    Which of the two leaders can get a price confirmed?
hint    A follower deletes its own entries if they conflict with a request. The old leader needs a new entry to cause a conflict.
hint    Submit one price to node3, deliver it to node2, and deliver the reply. Then submit the other price to node1, and deliver that to node2.

nodes   3
without old-terms-are-refused
allow   deliver submit "price=10"
allow   submit "price=20"

elect n1 by n2 n3
talk all
elect n3 by n2
talk n2 n3
lose all to all

win when confirmed command overwritten

solution
submit "price=20" to n3
deliver n3 to n2
deliver n2 to n3
submit "price=10" to n1
deliver n1 to n2
`,
  "wrong-history": `title   The wrong history
story   Alice's payment reached only the old leader node1, and node2 has since committed another entry at index 2.
story   So the payment should be gone for good, but these followers do not check the term of the entry before the new ones.
goal    Make node1 commit Alice's payment.
shows   node1 has booked a payment that the others had replaced with another entry. A leader sends only the end of its log. So it can find out that a follower has another history only by this check of the entry before the new ones.
hint    A request with entry 2 deletes the payment from node1; if that has happened, undo it. You need a request that begins at index 3.
hint    A new leader begins by sending only its own new entry. Later it tells its followers its commit index.
hint    Elect node3 with the vote of node2. Deliver its new entry to node1, and deliver the reply. Then let node3 send heartbeats, and deliver the one to node1.

nodes   3
without previous-entry-matches
allow   wake deliver

elect n1 by n2 n3
talk all
submit "alice=100" to n1
lose all to all
elect n2 by n1 n3
talk n2 n3
lose all to all

win when applied "alice=100" on n1

solution
# node2 steps down, and wins a new term. So its first request begins at index 3, and has commit index 2.
wake n3
deliver n3 to n2
wake n2
deliver n2 to n3 number 4
deliver n3 to n2
deliver n2 to n1 number 6
`,
  "late-request": `title   An echo from the past
story   A network can deliver a request twice, and the copy may come much later.
story   These followers cut their log off after the entries of a request, even if nothing conflicts.
goal    Get Alice's payment confirmed, and elect a new leader that does not have it.
shows   The bank confirmed Alice's payment, and its new leader does not have it. An old request says nothing about the entries after its own. A follower that deletes them takes back a reply that the leader has counted.
hint    The voters check the logs this time. The payment must vanish from a follower that has stored it.
hint    The first request of node1 carried only entry 1. What does a follower with two entries do if that request arrives again?
hint    Get the payment confirmed with node2 alone. Deliver the old request with entry 1 to node2 again. Then elect node3 with the vote of node2.

nodes   3
without only-conflicts-truncate
allow   wake deliver repeat to n2 n3 submit "alice=100"

elect n1 by n2 n3
talk all

win when confirmed command lost

solution
submit "alice=100" to n1
deliver n1 to n2
deliver n2 to n1
deliver n1 to n2 number 2
wake n3
deliver n3 to n2
deliver n2 to n3
`,
  "stale-read": `title   Yesterday's balance
story   Alice has a balance of 100, and is about to take it all out.
story   A read changes nothing, so a leader here answers it at once, without asking anybody.
goal    Get Alice's new balance of 0 confirmed, and then make a read return 100.
shows   Alice has taken out all her money, and the bank still shows 100. A leader cannot know by itself that it has been replaced. Only replies from a majority show that its values are still the newest.
hint    A leader that has confirmed the new balance never returns the old one. Who else could answer a read?
hint    You have made two leaders at the same time before. The old one must hear nothing from the new one.
hint    Elect node2 with the vote of node3. Submit the new balance to node2, and deliver the messages between node2 and node3 until it is confirmed. Then read from node1.

nodes   3
without reads-confirm-the-leader
allow   wake deliver submit "alice=0" read alice

elect n1 by n2 n3
talk all
submit "alice=100" to n1
talk all
wake n1
talk all

win when stale read

solution
wake n2
deliver n2 to n3
deliver n3 to n2
submit "alice=0" to n2
wake n2
deliver n2 to n3 number 3
deliver n3 to n2
read alice from n1
`,
  "majority-is-not-enough": `title   A majority is not enough
story   node1 leads again, and still holds Alice's payment from term 1, while node3 has an entry from term 2 in its place.
story   Two of the three nodes are a majority, and each request carries only one entry.
goal    Get Alice's payment stored on a second node, and then make a node overwrite it.
shows   No promise is broken: the entry was on a majority, but never committed, and no client was told so. A leader commits an entry of an earlier term only together with one of its own term (§5.4.2).
hint    Voters compare the terms of the last entries first. Whose vote can node3 get, even after that node has stored the payment?
hint    Let node2 store the payment, but not the entry from term 3 that follows it. Keep both away from node3.
hint    Deliver the messages between node1 and node2 until node2 has the payment, and stop. Elect node3 with the vote of node2. Then deliver the messages between node3 and node2.

nodes   3
messages of 1 entry
allow   wake deliver lose

elect n1 by n2 n3
talk all
submit "alice=100" to n1
lose all to all
elect n3 by n1 n2
lose all to all
elect n1 by n2 n3
lose n3 to n1

win when majority entry overwritten

solution
deliver n1 to n2
deliver n2 to n1
deliver n1 to n2
wake n3
deliver n3 to n2
deliver n2 to n3
deliver n3 to n2
deliver n2 to n3
deliver n3 to n2
`,
  "figure-8": `title   Figure 8
story   As in Figure 8 (a) of the paper, node1 leads term 2, and its entry 2, Alice's payment, has reached only node2.
story   Each request carries one entry, and a leader commits any entry that it has counted on a majority, however old.
goal    Get Alice's payment committed, and elect a leader of a later term that does not have it.
shows   The new leader can now overwrite an entry that was committed. Copies of an old entry do not stop a candidate whose log ends in a newer term. Only an entry of the leader's own term on a majority does.
hint    Entry 2 must be committed in a later term than its own. Before that, another node needs a rival entry at index 2.
hint    Let node5 win term 3, and keep its entry to itself. Let node1 win term 4, and count entry 2 on three nodes, while node3 and node4 get no entry of term 4. Then node5 can win again.
hint    Elect node5 with node3 and node4. Elect node1 with node2 and node3, and deliver only until it commits entry 2. Elect node5 again. A vote request makes an old leader step down.

nodes   5
messages of 1 entry
node    n1 term 1
node    n2 term 1
node    n3 term 1
node    n4 term 1
node    n5 term 1
without own-term-commits
allow   wake deliver lose crash restart

elect n1 by n2 n3 n4 n5
talk all
submit "alice=100" to n1
deliver n1 to n2
lose all to all

win when leader-completeness breaks

solution
# (b) node5 wins term 3. Its entry 2 reaches nobody.
wake n5
deliver n5 to n3
deliver n5 to n4
deliver n3 to n5
deliver n4 to n5
# (c) node1 wins term 4, counts the entry from term 2 on three nodes, and commits it.
deliver n5 to n1 number 3
wake n1
deliver n1 to n2
deliver n1 to n3
deliver n2 to n1
deliver n3 to n1
deliver n1 to n2
deliver n2 to n1
deliver n1 to n3
deliver n3 to n1
deliver n1 to n3
deliver n3 to n1
# (d) node5 wins term 5 without that entry.
deliver n1 to n5 number 5
wake n5
deliver n5 to n3 number 3
deliver n5 to n4 number 3
deliver n3 to n5
deliver n4 to n5
`,
};
