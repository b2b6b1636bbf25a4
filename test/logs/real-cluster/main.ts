/**
 * `npm run trial -- logs:etcd [OPTIONS]`: runs three nodes of etcd on loopback for about three minutes. It kills,
 * pauses and stops their leader, takes the majority away, and asks their API who leads.
 *
 *   --seed N          decides the order and the times of the faults; 1 by default
 *   --timeout MILLIS  etcd's election timeout; 1000 by default
 *   --keep FOLDER     keeps n1.log … n3.log and truth.txt in this new folder
 */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { etcdProgram } from "./etcd-program.ts";
import { runFaults } from "./run-faults.ts";

const { values } = parseArgs({
  options: {
    seed: { type: "string", default: "1" },
    timeout: { type: "string", default: "1000" },
    keep: { type: "string" },
  },
});
const scratch = mkdtempSync(join(tmpdir(), "real-cluster-"));
process.on("exit", () => rmSync(scratch, { recursive: true, force: true }));
await runEtcd();

async function runEtcd(): Promise<string> {
  const [seed, timeout] = [Number(values.seed), Number(values.timeout)];
  if (!Number.isSafeInteger(seed)) refuse("--seed takes a whole number.");
  if (!Number.isInteger(timeout) || timeout < 500 || timeout > 50_000) {
    refuse("--timeout takes milliseconds from 500 to 50000.");
  }
  const folder = values.keep ?? join(scratch, "etcd");
  if (existsSync(folder)) refuse(`${folder} exists already. --keep takes a new folder.`);
  const executable = (process.env["PATH"] ?? "")
    .split(delimiter)
    .map((each) => resolve(each, "etcd"))
    .find((each) => existsSync(each));
  if (executable === undefined) {
    refuse("This trial needs etcd 3.4 or newer on the PATH. On Debian: apt install etcd-server");
  }
  console.log(`Running ${executable} with seed ${seed}. This takes some minutes.`);
  await runFaults(etcdProgram(executable, timeout), seed, folder);
  return folder;
}

function refuse(why: string): never {
  console.error(why);
  process.exit(2);
}
