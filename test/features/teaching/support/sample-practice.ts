/** Screens of the practice page, made by hand: fuller than our own puzzles and questions, to test the page. */
import type {
  Board,
  BoardFrame,
  BoardMessage,
  BoardNode,
  Film,
  MoveOffer,
  PartOutcome,
  PracticeScreen,
  PuzzleScreen,
  QuestionScreen,
  ShownQuestionPart,
} from "../../../../src/features/teaching/pages/practice/index.ts";

const nameOf = (id: string) => id.replace("n", "node");

/** The first node leads, the second one is a candidate, and the last one is down. */
export function sampleBoard(nodes: number, messages: number): Board {
  const node = (at: number): BoardNode => ({
    id: `n${at + 1}`,
    name: `node${at + 1}`,
    isUp: at < nodes - 1 || at === 0,
    role: at === 0 ? "leader" : at === 1 ? "candidate" : "follower",
    currentTerm: at === 1 ? 3 : 2,
    votedFor: at === 1 ? "n2" : "n1",
    votes: at === 1 ? ["n2"] : [],
    log: [
      { term: 1, text: "no-op" },
      { term: 1, text: "x=1" },
      { term: 2, text: "no-op" },
    ].slice(0, 3 - (at % 3)),
    commitIndex: at === 0 ? 2 : 1,
    note: "",
  });
  const message = (at: number): BoardMessage => {
    const from = at % nodes;
    const to = (from + 1 + (Math.floor(at / nodes) % (nodes - 1))) % nodes;
    const kinds = [
      "AppendEntries",
      "RequestVote",
      "RequestVoteReply",
      "AppendEntriesReply",
    ] as const;
    const says = [
      "Append entry 3 after entry 2",
      "Vote for me in term 3",
      "You have my vote in term 3",
      "My log does not agree",
    ];
    return {
      key: `m${at}`,
      kind: kinds[at % 4] ?? "AppendEntries",
      from: `n${from + 1}`,
      to: `n${to + 1}`,
      term: at % 3 === 0 ? 2 : 3,
      success: at % 4 < 2 ? null : at % 4 === 2,
      entries: at % 4 === 0 ? 1 : 0,
      says: says[at % 4] ?? "",
      fields: [
        ["term", "2"],
        ["prevLogIndex", "2"],
        ["prevLogTerm", "1"],
        ["leaderCommit", "2"],
      ],
      isDelivered: false,
    };
  };
  return {
    nodes: Array.from({ length: nodes }, (_, at) => node(at)),
    messages: Array.from({ length: messages }, (_, at) => message(at)),
    requests: [
      { asked: "x=1", response: "committed at index 2" },
      { asked: "x=2", response: null },
    ],
  };
}

function sampleFrame(board: Board, move: string): BoardFrame {
  const effects = [
    { text: "node2 is a candidate in term 3.", section: "§5.2" },
    { text: "node2 asks the others for their votes.", section: "" },
  ];
  return { board, move, effects, marked: [] };
}

function offersOn({ nodes, messages }: Board): readonly MoveOffer[] {
  const ofNodes = nodes.flatMap(({ id, name, isUp, role }) => {
    const offer = (kind: MoveOffer["kind"], label: string): MoveOffer => {
      return {
        line: `${kind} ${id}`,
        kind,
        at: { kind: "node", node: id },
        label,
        description: `${label} at ${name}`,
      };
    };
    if (!isUp) return [offer("restart", "Restart")];
    return [
      offer("wake", "Time Out"),
      offer("crash", "Crash"),
      ...(role === "leader" ? [offer("submit", "Submit")] : []),
    ];
  });
  const ofMessages = messages.flatMap(({ key, from, to }) => {
    const offer = (kind: MoveOffer["kind"], label: string): MoveOffer => {
      const description = `${label} from ${nameOf(from)} to ${nameOf(to)}`;
      return { line: `${kind} ${key}`, kind, at: { kind: "message", key }, label, description };
    };
    return [offer("deliver", "Deliver"), offer("lose", "Drop")];
  });
  return [...ofNodes, ...ofMessages];
}

export function samplePuzzle(board: Board, change: Partial<PuzzleScreen> = {}): PuzzleScreen {
  return {
    kind: "puzzle",
    title: "Two Leaders",
    story:
      "These nodes are generous: they give their vote to everybody who asks. You are the network, and you decide who hears what.",
    goal: "Make two nodes leaders in the same term.",
    without: { text: "A node votes for at most one candidate in a term.", section: "§5.2" },
    frame: sampleFrame(board, "The timer of node2 runs out."),
    made: ["The timer of node2 runs out."],
    offers: change.win ? [] : offersOn(board),
    hasWideMoves: true,
    hints: [],
    hintsLeft: 2,
    deadEnd: null,
    shortest: 6,
    win: null,
    ...change,
  };
}

export const sampleWin = [{ text: "node1 and node2 are both leaders in term 3.", section: "§5.2" }];

export function sampleFilm(): Film {
  const last = sampleFrame(sampleBoard(3, 3), "node3 gets the second request.");
  return {
    title: "Your moves, with the rule back in",
    frames: [
      { board: sampleBoard(3, 0), move: "", effects: [], marked: [] },
      sampleFrame(sampleBoard(3, 2), "The timer of node2 runs out."),
      {
        ...last,
        marked: [
          { kind: "node", node: "n3" },
          { kind: "entry", node: "n1", index: 2 },
          { kind: "message", key: "m2" },
        ],
      },
    ],
    conclusion: [{ text: "node3 has voted already, so it refuses.", section: "§5.2" }],
  };
}

/** A question with a part about nodes, one about entries and one about columns. It has these outcomes so far. */
export function sampleQuestion(
  ...outcomes: readonly Pick<PartOutcome, "picked" | "right">[]
): QuestionScreen {
  const board = sampleBoard(5, 1);
  const none = { id: "none", at: null, label: "None" };
  const asked: readonly Omit<ShownQuestionPart, "outcome">[] = [
    {
      prompt: "Who can be elected?",
      picks: "many",
      options: [
        ...board.nodes.map(({ id, name }) => ({
          id,
          at: { kind: "node" as const, node: id },
          label: name,
        })),
        none,
      ],
      marked: [],
    },
    {
      prompt: "Which entry of node1 is the last one that is safe?",
      picks: "one",
      options: [1, 2, 3].map((index) => ({
        id: `n1:${index}`,
        at: { kind: "entry", node: "n1", index },
        label: `entry ${index} of node1`,
      })),
      marked: [{ kind: "node", node: "n1" }],
    },
    {
      prompt: "Which indexes are committed?",
      picks: "many",
      options: [1, 2, 3].map((index) => ({
        id: `${index}`,
        at: { kind: "index", index },
        label: `index ${index}`,
      })),
      marked: [],
    },
  ];
  const why = [
    { text: "A node votes only for a log that is as up-to-date as its own.", section: "§5.4.1" },
  ];
  const parts = asked.slice(0, outcomes.length + 1).map((part, at) => {
    const given = outcomes[at];
    const outcome =
      given === undefined
        ? null
        : { ...given, isRight: given.picked.join() === given.right.join(), why };
    return { ...part, outcome };
  });
  return {
    kind: "question",
    title: "Who Can Be Elected?",
    progress: { earned: 1, needed: 3 },
    situation: "Five nodes have these logs. No message is lost from now on.",
    board,
    parts,
    partCount: outcomes.length === 0 ? null : asked.length,
    isRight: outcomes.length < asked.length ? null : parts.every(({ outcome }) => outcome?.isRight),
  };
}

export function sampleScreen(
  exercise: PracticeScreen["exercise"],
  film: Film | null = null,
): PracticeScreen {
  return {
    turn: 7,
    coursePosition: "Elections · Puzzle 2 of 12",
    lesson: "Split Vote",
    next: "A Stale Log",
    offersDownload: false,
    warning: null,
    exercise,
    film,
  };
}
