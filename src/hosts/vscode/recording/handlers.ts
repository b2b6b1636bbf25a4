import { Location, Range, Uri } from "vscode";
import { methodIn, type GoFunctionName } from "./go-tests.ts";
import { goFilesOf, type StudentLab } from "./labs.ts";

/** Finds the student's method with this name, such as `RequestVote`; undefined if there is none. */
export async function handlerIn(lab: StudentLab, method: string): Promise<Location | undefined> {
  for (const { uri, name, text } of await goFilesOf(Uri.file(lab.raftFolder))) {
    const found = name.endsWith("_test.go") ? undefined : methodIn(text, method);
    if (found !== undefined) return new Location(uri, rangeOf(found));
  }
  return undefined;
}

function rangeOf({ name, line, character }: GoFunctionName): Range {
  return new Range(line, character, line, character + name.length);
}
