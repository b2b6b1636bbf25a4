/** The thread for submissions, but it never gets past a person called "endless", and dies at "fatal". */
import { serveJobs } from "../../../../src/platform/node/index.ts";
import { markSubmissionsJob } from "../../../../src/features/teaching/marking/node/index.ts";

const failingJob: typeof markSubmissionsJob = (pile, link) =>
  markSubmissionsJob(pile, {
    signal: link.signal,
    drain: () => link.drain(),
    onRequest: (listener) => link.onRequest(listener),
    send: (marked) => {
      const name = marked?.submission.name;
      if (name === "fatal") process.exit(1);
      if (name === "endless") Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
      link.send(marked);
    },
  });

void serveJobs({ submissions: () => Promise.resolve(failingJob) });
