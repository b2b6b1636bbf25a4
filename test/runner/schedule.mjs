/**
 * @typedef {object} Job
 * @property {string} name
 * @property {"timed" | "computing" | "exclusive"} kind A timed job waits for clocks or sockets, and fails
 *   if it is slowed down too much. A computing job only takes longer then. An exclusive job, such as one with
 *   a window of VS Code, needs the whole machine.
 * @property {readonly string[]} [after] the jobs that must have ended before this one begins
 */

/**
 * Runs every job once, in the order of the list as far as the jobs are ready.
 *
 * Only one timed job runs at a time: two would slow each other down, and their clusters would want the same
 * ports. Beside it runs one computing job for each core, with a low priority, to use the time in which the timed
 * job waits. An exclusive job runs alone, once no other job can begin.
 *
 * @template {Job} Each
 * @param {readonly Each[]} jobs
 * @param {object} options
 * @param {number} options.cores
 * @param {(job: Each) => Promise<unknown>} options.prepare A job is not ready before this has resolved.
 *   Other jobs run meanwhile.
 * @param {(job: Each) => Promise<unknown>} options.run
 * @returns {Promise<void>}
 */
export async function schedule(jobs, { cores, prepare, run }) {
  const waiting = new Set(jobs);
  /** @type {Map<Each, Promise<unknown>>} */
  const preparing = new Map();
  /** @type {Map<Each, Promise<unknown>>} */
  const running = new Map();
  /** @type {Set<string>} */
  const ended = new Set();

  /** @param {Each} job */
  const mayBegin = (job) => {
    if (preparing.has(job) || !(job.after ?? []).every((name) => ended.has(name))) return false;
    const kinds = [...running.keys()].map(({ kind }) => kind);
    if (kinds.includes("exclusive")) return false;
    if (job.kind === "exclusive") return running.size + preparing.size === 0;
    return kinds.filter((kind) => kind === job.kind).length < (job.kind === "timed" ? 1 : cores);
  };

  for (const job of jobs) {
    preparing.set(
      job,
      prepare(job).then(() => preparing.delete(job)),
    );
  }
  // Jobs with nothing to prepare become ready together, so that the order of the list decides.
  await new Promise((wake) => setImmediate(wake));

  while (waiting.size + running.size > 0) {
    for (const kind of ["timed", "computing", "exclusive"]) {
      for (const job of waiting) {
        if (job.kind !== kind || !mayBegin(job)) continue;
        waiting.delete(job);
        running.set(
          job,
          run(job).then(() => {
            running.delete(job);
            ended.add(job.name);
          }),
        );
      }
    }
    if (preparing.size + running.size === 0) {
      const names = [...waiting].map(({ name }) => name).join(", ");
      throw new Error(`${names}: these wait for a job that never ends`);
    }
    await Promise.race([...preparing.values(), ...running.values()]);
  }
}
