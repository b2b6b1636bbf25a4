/** A cluster of three that runs in its own processes, as its clients see it. */
export interface BenchmarkedCluster {
  readonly name: "etcd" | "ours";
  readonly version: string;
  /**
   * Lets the leader commit a value of some 60 bytes. Rejects if that fails, for example because
   * another node leads now.
   */
  put(): Promise<void>;
  /** Finds out which node leads now. */
  findLeader(): Promise<void>;
  /**
   * Kills the leader, and waits until the other nodes have committed a command. Returns how many
   * milliseconds that took.
   */
  replaceLeader(): Promise<number>;
  /** The CPU time that all its nodes have used so far, in seconds. */
  cpuSeconds(): Promise<number>;
  close(): Promise<void>;
}

/**
 * Both clusters have the same timing. etcd draws its election timeout from one to two times the
 * value that it is given, which must be at least five heartbeats.
 */
export const timing = {
  electionTimeoutMillis: { min: 150, max: 300 },
  heartbeatMillis: 30,
} as const;

/** An argument for the process of our cluster: its followers then notice a crash of the leader at once. */
export const quickElectionsFlag = "--quick-elections";

export const putValue = "x".repeat(52);

const askAgainMillis = 10;

/**
 * Sends a command to every node again and again, without waiting for responses, because a node may
 * pass a command on to a leader that is gone. Resolves with the first commit, and returns how many
 * milliseconds have passed since `start`.
 */
export async function measureFirstCommit(
  puts: readonly (() => Promise<void>)[],
  start: number,
): Promise<number> {
  let ask = (): void => {};
  const timer = setInterval(() => ask(), askAgainMillis);
  try {
    return await new Promise((resolve) => {
      const committed = (): void => resolve(performance.now() - start);
      ask = () => {
        for (const put of puts) put().then(committed, () => {});
      };
      ask();
    });
  } finally {
    clearInterval(timer);
  }
}
