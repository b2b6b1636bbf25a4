import { relative, sep } from "node:path";
import {
  isCallExpression,
  isIdentifier,
  isNewExpression,
  isNoSubstitutionTemplateLiteral,
  isPropertyAccessExpression,
  isRegularExpressionLiteral,
  isStringLiteral,
} from "typescript/ast/is";
import type { Node, SourceFile } from "typescript/ast";
import { API, type CreateSnapshotParams } from "typescript/sync";
import type { CollectedPatterns, Pattern } from "./pattern.ts";

/**
 * Finds every regular expression in the TypeScript files under `folder` that belong to these projects.
 * TypeScript's own parser reads the files, so it does not mistake a slash in a comment, a string or a
 * division for a regular expression.
 *
 * A regular expression is a literal, a `new RegExp("…")`, or a string that is passed to `match`, `matchAll`
 * or `search`. A RegExp that is made of anything but a literal cannot be read.
 */
export function sourcePatterns(
  root: string,
  folder: string,
  projects: readonly string[],
  files?: CreateSnapshotParams["fileSystem"],
): CollectedPatterns {
  const api = new API({ cwd: root });
  try {
    const snapshot = api.createSnapshot({ openProjects: [...projects], fileSystem: files });
    const sources = new Map<string, SourceFile>();
    for (const { program } of snapshot.getProjects()) {
      for (const name of program.getSourceFileNames()) {
        const file = name.startsWith(`${folder.replaceAll("\\", "/")}/`)
          ? program.getSourceFile(name)
          : undefined;
        if (file !== undefined) sources.set(name, file);
      }
    }
    if (sources.size === 0) throw new Error(`no project has a file under ${folder}`);
    const found = [...sources].map(([name, file]) => {
      return patternsOf(file, relative(root, name).replaceAll(sep, "/"));
    });
    return {
      patterns: found.flatMap(({ patterns }) => patterns),
      unreadable: found.flatMap(({ unreadable }) => unreadable),
    };
  } finally {
    api.close();
  }
}

function patternsOf(file: SourceFile, path: string): CollectedPatterns {
  const patterns: Pattern[] = [];
  const unreadable: string[] = [];
  const where = (node: Node): string => {
    const start = node.getStart(file);
    return `${path}:${file.text.slice(0, start).split("\n").length}`;
  };
  const take = (node: Node, source: string, flags: string): void => {
    patterns.push({ where: where(node), source, flags, engine: "JavaScript" });
  };
  const visit = (node: Node): void => {
    if (isRegularExpressionLiteral(node)) {
      const end = node.text.lastIndexOf("/");
      take(node, node.text.slice(1, end), node.text.slice(end + 1));
    } else if (isNewExpression(node) || isCallExpression(node)) {
      const [first, second] = node.arguments ?? [];
      const made = isIdentifier(node.expression) && node.expression.text === "RegExp";
      if (made) {
        const source = literalText(first);
        const flags = second === undefined ? "" : literalText(second);
        if (source !== undefined && flags !== undefined) take(node, source, flags);
        else if (first === undefined || !isRegularExpressionLiteral(first)) {
          unreadable.push(where(node));
        }
      } else if (isPropertyAccessExpression(node.expression)) {
        const source = takers.has(node.expression.name.text) ? literalText(first) : undefined;
        if (source !== undefined) take(node, source, "");
      }
    }
    node.forEachChild(visit);
  };
  visit(file);
  return { patterns, unreadable };
}

/** The methods of strings that turn a string argument into a regular expression. */
const takers: ReadonlySet<string> = new Set(["match", "matchAll", "search"]);

function literalText(node: Node | undefined): string | undefined {
  if (node === undefined) return undefined;
  return isStringLiteral(node) || isNoSubstitutionTemplateLiteral(node) ? node.text : undefined;
}
