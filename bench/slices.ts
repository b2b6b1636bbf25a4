/** How often we read the CPU time. Short slices within this time count as one. */
const everyMillis = 2;

/**
 * Begins to measure the CPU time that this thread takes between two turns of the event loop. The result
 * ends the measurement and returns the longest time, in milliseconds.
 *
 * A late timer does not tell whether our code was slow or the machine ran something else. This time counts
 * only our own thread, with its part of the garbage collection.
 */
export function measureSlices(): () => number {
  let before = usedMillis();
  let maxMillis = 0;
  const look = (): void => {
    const now = usedMillis();
    maxMillis = Math.max(maxMillis, now - before);
    before = now;
  };
  const timer = setInterval(look, everyMillis);
  return () => {
    clearInterval(timer);
    look();
    return maxMillis;
  };
}

function usedMillis(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}
