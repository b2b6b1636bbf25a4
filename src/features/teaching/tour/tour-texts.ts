// A copy of scenarios/tour. Do not edit it: `UPDATE=1 npm run check` writes it.

export const tourTexts = {
  "1-one-server": `title  One server
shows  A service on one server stops when that server crashes.

nodes  1
timing election 60..140 ms heartbeat 25 ms

agree "balance=100" on all within 1 s

chapter "Why"
draw clients
caption "A bank keeps your balance, 100, on one server. Your phone is its **client**."
invite "Servers fail. Click the server to crash it."
run 2 ms
crash n1
caption "Now you cannot use your money."

# The run must go on after its last stop.
run 2 ms
restart n1
`,
  "2-three-copies": `title  Three copies
shows  Copies disagree when a message is lost, until something repairs them.

# This is Raft too, but the picture draws none of its parts yet.
nodes  3
timing election 200..300 ms heartbeat 25 ms
node   n1 timeout 60 ms

agree "balance=100" on all within 1 s
run 5 ms

draw clients
caption "So the bank keeps copies of your balance on three servers."
invite "Click the client to set your balance to 130."
run 10 ms
cut n1 to n3
submit "balance=130" to n1
expect applied "balance=100" "balance=130" on n1 n2 within 100 ms
run 10 ms
expect applied "balance=100" on n3
caption "The network loses one message. Now the copies disagree: which one is right?"

heal
expect applied "balance=100" "balance=130" on all within 200 ms
caption "The servers must agree, even when something fails. This is called **consensus**."
caption "**Raft** is a set of rules for reaching consensus."
run 30 ms
`,
  "3-leader-write-crash": `title  A leader, a write and a crash
shows  A majority elects a leader and commits its entries. Every later leader has these entries.

nodes  3
seed   21455
timing election 60..140 ms heartbeat 25 ms

chapter "A leader"
draw roles
caption "From now on, we call each server a **node**."
caption "One node, the **leader**, will manage all changes. We have no leader yet."
draw roles timers
caption "Each node starts a **timer** of random length. The thick ring shows the time left."
ask "Whose timer runs out first?" n1 n2 n3
expect role candidate on n1 within 140 ms
answer n1 because "n1's timer ends first. So n1 becomes a **candidate** for leader, and starts a new timer."
run 6 ms
expect role follower on n2 n3
caption "It starts an **election**: it votes for itself, and asks the others."
run 9 ms
expect role candidate on n1
caption "Both say yes. Each node has one vote per election."
expect role leader on n1 within 20 ms
mark n1 n2 "2 of 3 votes"
caption "Two of three is more than half: a **majority**. So n1 becomes the leader."
draw roles timers terms
caption "Each election has a number, called its **term**. n1 has won term 1."
draw roles timers terms heartbeats
run 29 ms
caption "It keeps sending **heartbeats**, these dots, to tell its followers that it is alive."
run 50 ms
expect leader
caption "Each heartbeat restarts the follower's timer, so no new election starts."

agree "balance=100" on all within 200 ms
run 20 ms

chapter "A write"
draw roles terms clients
caption "Back to the bank, with 100 on each node. We hide timers and heartbeats for now."
draw roles terms clients logs
caption "Each node also keeps a **log**: a list of all changes, in order."
invite "A change is called a **write**. Click the client to set the balance to 130."
run 10 ms
slow AppendEntries to n3 by 35 ms
submit "balance=130" to n1
expect log 1 1 1 on n1
caption "The leader adds an **entry** to its log. A dashed border means: not final yet."
run 5 ms
weather calm
expect log 1 1 on n2 n3
caption "It sends a copy of the entry to each follower."
ask "How many nodes, including the leader, must store the entry before the client gets “OK”?" "One" "Two" "All three"
expect log 1 1 1 on n2 within 20 ms
run 6 ms
expect uncommitted "balance=130"
caption "n2 stores the entry and replies. The message to n3 is slow."
expect committed "balance=130" on 1 within 20 ms
mark n1 n2 "2 of 3 copies"
expect log 1 1 on n3
answer "Two" because "A majority stores the entry. So the leader makes it final: it is **committed**."
run 10 ms
caption "The client gets “OK”: a promise that this write will never be lost."
expect applied "balance=100" "balance=130" on all within 100 ms
run 16 ms
caption "Then the followers learn that it is committed, and change their balances too."

run 20 ms

chapter "A crash"
invite "Can a crash break the promise of “OK”? Click the client to write 150."
run 10 ms
cut n1 to n3
submit "balance=150" to n1
expect committed "balance=150" on 2 within 80 ms
expect log 1 1 1 on n3
mark n1 n2 "2 of 3 copies"
caption "The message to n3 is lost. But two nodes have the entry, so it is committed."
invite "Click the leader to crash it."
crash n1
heal
draw roles terms clients logs timers
run 60 ms
expect role follower on n2 n3
caption "No heartbeats arrive, so nothing restarts the followers' timers."
expect role candidate on n2 n3 within 140 ms
expect same terms on n2 n3
run 30 ms
expect role candidate on n2 n3
caption "Both timers end together, so both nodes start term 2. Each term has its own colour."
caption "Each candidate votes for itself, so nobody wins: a **split vote**."
caption "Each has a new random timer, so that rarely happens twice."
ask "n3 will try first, but it does not have “set 150”. Can it win?" "Yes" "No"
expect role follower on n2 within 140 ms
run 5 ms
expect role candidate on n3
answer "No" because "No: n2 refuses its vote, because n3 lacks that entry."
expect role leader on n2 within 200 ms
expect log 1 1 1 1 4 on n2
mark n2 n3 "2 of 3 votes"
caption "Then n2 starts term 4, and wins. It has your write."
draw roles terms clients logs
mark n2 n3 "2 of 3 votes"
mark n1 n2 "2 of 3 copies"
caption "A majority stored your write, and a majority voted. Two majorities always share a node: here, n2."
mark n2 n3 "2 of 3 votes"
mark n1 n2 "2 of 3 copies"
caption "Such a node votes only for candidates that have your write. So every new leader has it."
expect applied "balance=100" "balance=130" "balance=150" on n2 n3 within 100 ms
run 16 ms
caption "The new leader sends n3 the missing entry. Nothing is lost."
invite "Click n1 to restart it."
restart n1
expect applied "balance=100" "balance=130" "balance=150" on all within 100 ms
expect same terms on all
caption "n1 sees a higher term, so it follows n2. All three agree again."
run 30 ms
`,
  "4-split": `title  A split
shows  Only the side with a majority can commit. When the network heals, the older term gives way.

nodes  5
seed   541
timing election 60..140 ms heartbeat 25 ms

agree "balance=100" on all within 1 s
run 30 ms
expect role leader on n1

chapter "A split"
draw roles clients logs terms
caption "Here is a larger bank. With five nodes, a majority is three."
invite "Networks fail too. Click the dotted line to cut the network into two parts."
partition n1 n2
draw roles clients logs terms timers heartbeats
run 40 ms
expect role follower on n3 n4 n5
caption "Heartbeats cannot cross the red line, so three followers hear nothing."
expect role leader on n4 within 200 ms
expect log 1 1 2 on n4
draw roles clients logs terms
mark n3 n4 n5 "3 of 5 votes"
caption "These three are a majority. They elect n4 in term 2."
run 30 ms
expect role leader on n1 n4
caption "n1 does not know this. Now there are two leaders."
run 10 ms
submit "balance=110" to n1 as A 1
submit "balance=120" to n4 as B 1
ask "Each leader gets a write from a client. Who will get “OK”?" "Client A" "Client B" "Both"
expect applied "balance=100" "balance=120" on n3 n4 n5 within 100 ms
run 10 ms
mark n3 n4 n5 "3 of 5 copies"
expect uncommitted "balance=110"
answer "Client B" because "Three of five nodes store B's entry. Only two store A's, so A waits."
invite "Click the red line to repair the network."
heal
expect role follower on n1 within 50 ms
expect log 1 1 1 on n1
caption "n1 sees a higher term, so it becomes a follower."
expect applied "balance=100" "balance=120" on all within 100 ms
run 20 ms
expect same logs on all
caption "“set 110” was never committed, so “set 120” replaces it. Client A must try again."
run 30 ms
`,
  "5-your-turn": `title  Your turn
shows  That is Raft.

nodes   3
seed    7
timing  election 60..140 ms heartbeat 25 ms
without majority-commits
breaks  quorum-holds-committed leader-completeness

agree "balance=100" on all within 1 s
run 40 ms
expect role leader on n1

chapter "Your turn"
draw roles clients logs terms
invite "We remove one rule. This leader does not wait for a majority. Click the client."
run 10 ms
cut n1 to n2 n3
submit "balance=130" to n1
expect committed "balance=130" on 1 within 10 ms
run 15 ms
expect log 1 1 on n2 n3
caption "Both messages are lost, but the client gets “OK”."
invite "Click the leader to crash it."
crash n1
heal
run 1 ms
ask "Without that rule, what is your balance after the next election?" "130" "100"
expect leader among n2 n3 within 400 ms
run 30 ms
expect applied "balance=100" on n2 n3
answer "100" because "The new leader never got your write. That is why Raft waits for a majority."
run 30 ms
`,
};
