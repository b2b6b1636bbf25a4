import type { Member } from "../../cluster/index.ts";
import { FollowLines, roleText, type Words } from "../../views/presenter/index.ts";
import { bareTimeText } from "../../views/wording/index.ts";
import { excerptOf, isImportant, type ToldLine } from "./accounts.ts";
import type { AccountExcerpt } from "./model.ts";
import type { Story } from "./story.ts";
import { withoutPaths } from "./without-paths.ts";

/** One excerpt from the accounts has at most this many lines. */
const mostLines = 36;

interface Told {
  readonly seq: number;
  readonly line: ToldLine;
}

/** The accounts of all nodes of a run. The report shows excerpts from them. */
export class RunAccounts {
  readonly #lines: readonly Told[];
  readonly #words: Words;
  #shown = 0;

  /** `members` are the members of the cluster before the first event. */
  constructor({ history, from, to }: Story, members: readonly Member[], words: Words) {
    const reader = new FollowLines(history, members, Infinity);
    reader.read(() => false);
    const lines = reader.between(reader.start, reader.end);
    this.#words = words;
    this.#lines = lines.flatMap((told) => {
      const { seq, time, node, term, role, sign } = told;
      if (seq < from || seq >= to) return [];
      const standing = words.say("term {0}, {1}", term, roleText(role, words));
      const text = sign === "down" ? withoutPaths(told.text) : told.text;
      const line = { time: bareTimeText(time, 1), node: words.nameOf(node), standing, text };
      return [{ seq, line: { ...line, isImportant: isImportant(told) } }];
    });
  }

  /** How many lines there are, and how many of them the report shows. */
  get counts(): { readonly all: number; readonly shown: number } {
    return { all: this.#lines.length, shown: this.#shown };
  }

  /** What the nodes tell between two moments. */
  between(from: number, to: number, caption: string): readonly AccountExcerpt[] {
    return this.#excerpt(({ seq }) => seq >= from && seq < to, caption);
  }

  /** What the nodes tell about these events. */
  of(events: readonly number[], caption: string): readonly AccountExcerpt[] {
    const wanted = new Set(events);
    return this.#excerpt(({ seq }) => wanted.has(seq), caption);
  }

  #excerpt(isWanted: (told: Told) => boolean, caption: string): readonly AccountExcerpt[] {
    const lines = this.#lines.filter(isWanted).map(({ line }) => line);
    if (lines.length === 0) return [];
    const excerpt = excerptOf(lines, mostLines, this.#words);
    this.#shown += excerpt.filter(({ kind }) => kind === "line").length;
    return [{ kind: "account", caption, lines: excerpt }];
  }
}
