import { goTokensIn } from "../../../../../src/features/go-lab/lab/go-syntax.ts";
import { parsedGo } from "../../support/parsed-go.ts";

/** Ways to write the same Go program. */
export const layouts: Readonly<Record<string, (text: string) => string>> = {
  "a new line wherever Go allows one": (text) =>
    withGaps(text, (token, gap) =>
      /[-+*/<>=&|,.({[]$/.test(token) && !endsStatement(token) ? "\n" : gap,
    ),
  "all in one line": (text) =>
    withGaps(text, (token, gap) => (gap === "\n" && endsStatement(token) ? "; " : " ")),
  "code in comments": (text) =>
    withGaps(text, (_, gap) => {
      return gap === "\n" ? ' // } rf.votedFor = -1 "\n' : " /* if x { rf.log = nil ` */ ";
    }),
  "code in strings": (text) =>
    text.replaceAll(/^func .*\{$/gm, "$&\n\t_ = `\n}\nfunc Make() {\n\trf.currentTerm++\n`"),
  "conditions in brackets": (text) => text.replaceAll(/\bif ([^;{}\n]+) \{/g, "if ($1) {"),
  "a file from Windows": (text) => `\uFEFF${text.replaceAll("\n", "\r\n")}`,
};

function endsStatement(token: string): boolean {
  return /[\w)\]}"`]$|\+\+$|--$/.test(token);
}

/** `gapAfter` gets each token, and the line end or the space that follows it. */
function withGaps(text: string, gapAfter: (token: string, gap: string) => string): string {
  const tokens = goTokensIn(parsedGo(text).root);
  const pieces = tokens.map((token, at) => {
    const gap = tokens[at + 1]?.line === token.lastLine ? " " : "\n";
    return token.text + gapAfter(token.text, gap);
  });
  return `${pieces.join("")}\n`;
}
