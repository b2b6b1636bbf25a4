import { posix } from "node:path";
import { maxOwnNodes } from "../setup/index.ts";
import { shortLinesOf, type ProjectFile } from "./project-files.ts";

const loneDigit = /(?<!\d)\d(?!\d)/g;
const portDigits = /\b\d{4,5}\b/g;
/** Such files are stages of one program, and not its nodes. */
const stage = /(?:(?<![a-z])v|version|lab|part|step|phase|stage|task|week)[-_ ]?\d/i;

/** The script of each node, if each has its own. Otherwise only `main`. */
export function findPerNodeScripts<File extends ProjectFile>(
  main: File,
  mains: readonly File[],
): readonly File[] {
  const found = [numberedLike(main, mains), copiesOf(main, mains)].find(
    (scripts) => scripts.length >= 3 && scripts.length <= maxOwnNodes && scripts.includes(main),
  );
  return found ?? [main];
}

/** Such as `node1.py` to `node3.py`, or `node1/server.py` to `node3/server.py`. */
function numberedLike<File extends ProjectFile>(main: File, mains: readonly File[]): File[] {
  const scripts: File[] = [];
  // Other digits stay, such as that of the folder `lab2`.
  const digits = [...main.path.matchAll(loneDigit)].filter(
    ({ index }) =>
      !stage.test(
        main.path
          .slice(0, index + 1)
          .split("/")
          .at(-1)
          ?.slice(-9) ?? "",
      ),
  );
  if (digits.length === 0) return scripts;
  for (let digit = 0; digit <= 9; digit++) {
    const path = main.path.replaceAll(loneDigit, (old, at: number) =>
      digits.some(({ index }) => index === at) ? `${digit}` : old,
    );
    const script = mains.find((each) => each.path === path);
    if (script !== undefined) scripts.push(script);
    else if (digit > 0) break;
  }
  return scripts;
}

/** Such as `alice.py` and `bob.py`: files in one folder that differ only in numbers and quoted names. */
function copiesOf<File extends ProjectFile>(main: File, mains: readonly File[]): File[] {
  const alike = mains.filter(
    ({ path, text }) =>
      posix.dirname(path) === posix.dirname(main.path) &&
      Math.abs(text.length - main.text.length) < 100,
  );
  const copies = alike.length < 3 ? [] : alike.filter((each) => shapeOf(each) === shapeOf(main));
  return findPerScriptPorts(copies) === undefined ? [] : copies;
}

/** The code without its ports, its single digits and what stands in quotes. */
function shapeOf({ text }: ProjectFile): string {
  const unquoted = shortLinesOf(text.trim()).map((line) =>
    line.split(/["']/g).filter((_, at) => at % 2 === 0),
  );
  return unquoted.join().replaceAll(portDigits, "").replaceAll(loneDigit, "");
}

/** The port of each script: a number that differs at the same position in all, and that another script has, too. */
export function findPerScriptPorts(scripts: readonly ProjectFile[]): readonly number[] | undefined {
  const numbers = scripts.map(({ text }) =>
    (text.match(portDigits) ?? []).slice(0, 100).map(Number),
  );
  const isPort = (port: number) =>
    port >= 1024 && port <= 65_535 && numbers.filter((each) => each.includes(port)).length > 1;
  const columns = (numbers[0] ?? [])
    .map((_, at) => numbers.map((each) => each[at] ?? 0))
    .filter((ports) => ports.every(isPort) && new Set(ports).size === ports.length);
  // The lists of peers may differ, too, but their ports do not rise with the node.
  const rises = (ports: readonly number[]) =>
    ports.every((port, at) => port > (ports[at - 1] ?? 0));
  return columns.find(rises) ?? columns[0];
}
