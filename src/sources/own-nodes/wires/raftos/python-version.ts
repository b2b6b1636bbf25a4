export const pythonAdvice =
  'raftos needs Python 3.7 or older. "micromamba create -n raftos -c conda-forge python=3.7" installs one: install raftos there, and name that Python in the command.';

/** What raftos throws from Python 3.8, 3.9 and 3.10 on. A copy that somebody has mended throws none of it. */
const errors = [
  ["'asyncio.futures' has no attribute 'InvalidStateError'", "each time it applies an entry"],
  ["object Lock can't be used in 'await' expression", "at each change of a dict or a list"],
  ["__init__() got an unexpected keyword argument 'loop'", "when it starts"],
] as const;

/** Says what is wrong if a node has printed an error that raftos throws in a newer Python. */
export function explainRaftosError(line: string): string | undefined {
  const [, when] = errors.find(([error]) => line.includes(error)) ?? [];
  return when && `In this Python, raftos throws an error ${when}. ${pythonAdvice}`;
}
