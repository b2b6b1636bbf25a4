import {
  loadGoParser,
  type GoFiles,
  type GoSyntax,
} from "../../../../src/features/go-lab/lab/go-syntax.ts";

const parse = await loadGoParser();

/** Parses a Go file without a pause. */
export function parsedGo(text: string): GoSyntax {
  const steps = parse(text);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** Takes the text of each file with its path. */
export function parsedFiles(texts: Iterable<readonly [string, string]>): GoFiles {
  return new Map([...texts].map(([path, text]) => [path, parsedGo(text)]));
}
