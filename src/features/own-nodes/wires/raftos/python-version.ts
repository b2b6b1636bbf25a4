import { harmlessRaftosError } from "../../../../rules/index.ts";
import type { LibraryError } from "../../wire.ts";

export const pythonAdvice =
  'raftos runs in Python 3.9 or older, and best in 3.7. "micromamba create -n raftos -c conda-forge python=3.7" installs that: install raftos there, and name that Python in the command.';

/** What raftos throws from Python 3.8, 3.9 and 3.10 on. A copy that somebody has mended throws none of it. */
const errors: readonly (readonly [string, LibraryError])[] = [
  [
    harmlessRaftosError,
    {
      text: "In this Python, raftos prints an AttributeError when a follower applies an entry. The entry is still applied, so you can go on.",
      isHarmless: true,
    },
  ],
  [
    "object Lock can't be used in 'await' expression",
    {
      text: `In this Python, raftos throws an error at each change of a dict or a list. ${pythonAdvice}`,
    },
  ],
  [
    "__init__() got an unexpected keyword argument 'loop'",
    {
      text: `In this Python, raftos throws an error when it starts. ${pythonAdvice}`,
      prevents: "raftos does not start in this Python (it needs 3.9 or older)",
    },
  ],
];

/** Says what is wrong if a node has printed an error that raftos throws in a newer Python. */
export function explainRaftosError(line: string): LibraryError | undefined {
  return errors.find(([error]) => line.includes(error))?.[1];
}
