import type { StudentFunction, StudentLine } from "./student-code.ts";

/** The lines that open the blocks around a line, the innermost first. The last one opens the function. */
export function headsAround({ lines }: StudentFunction, line: StudentLine): readonly StudentLine[] {
  const heads: StudentLine[] = [];
  for (const each of lines.slice(0, lines.indexOf(line))) {
    for (const [brace] of each.code.matchAll(/[{}]/g)) {
      if (brace === "{") heads.push(each);
      else heads.pop();
    }
  }
  return heads.toReversed();
}

/** The lines after this one, up to the end of the block in which it stands. */
export function restOfBlock({ lines }: StudentFunction, line: StudentLine): readonly StudentLine[] {
  return untilClosed(lines.slice(lines.indexOf(line) + 1), Math.max(depthAfter(line), 0));
}

/** The lines inside the block that this line opens; none if it opens no block. */
export function blockOf({ lines }: StudentFunction, head: StudentLine): readonly StudentLine[] {
  const isOpen = head.code.lastIndexOf("{") > head.code.lastIndexOf("}");
  return isOpen ? untilClosed(lines.slice(lines.indexOf(head) + 1), 0) : [];
}

/** `open` is the number of inner blocks that have begun before these lines. */
function untilClosed(lines: readonly StudentLine[], open: number): readonly StudentLine[] {
  let depth = open;
  const end = lines.findIndex(({ code }) => {
    return [...code.matchAll(/[{}]/g)].some(([brace]) => (depth += brace === "{" ? 1 : -1) < 0);
  });
  return end === -1 ? lines : lines.slice(0, end);
}

function depthAfter({ code }: StudentLine): number {
  return code.split("{").length - code.split("}").length;
}
