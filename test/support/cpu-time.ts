/** The CPU time that some work takes, in milliseconds. Unlike real time, it holds on a busy machine. */
export function cpuMillis(work: () => void): number {
  const start = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1000;
}
