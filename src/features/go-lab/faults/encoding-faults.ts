import type { ProgramLine, RpcTypeMismatch, UnexportedFields } from "../../message-checks/index.ts";
import { structsIn } from "../lab/go-declarations.ts";
import type { StackFrame } from "../output/goroutines.ts";
import { callsWithStringArgument, type GoSourceFile } from "./stack-source.ts";

/** The mistake behind a panic in the lab's network; undefined for other panics. */
export function encodingFaultIn(
  message: string,
  frames: readonly StackFrame[],
  files: readonly GoSourceFile[],
): RpcTypeMismatch | UnexportedFields | undefined {
  const empty = /^gob: type \w+\.(\w+) has no exported fields$/.exec(message)?.[1];
  if (empty !== undefined) {
    const hidden = findUnexportedFields(empty, files);
    return hidden && { ...hidden, hasPanicked: true };
  }
  const [, passed, taken] = /^reflect: Call using (\S+) as type (\S+)$/.exec(message) ?? [];
  const caller = frames.find(({ name }) => !/^(?:reflect\.|runtime\.|panic$)/.test(name));
  if (passed === undefined || taken === undefined) return undefined;
  if (caller?.name.endsWith(".dispatch") !== true) return undefined;
  const types = { passed: withoutPackage(passed), taken: withoutPackage(taken) };
  return { kind: "misfit", types, at: onlyCallTaking(types.taken, files) };
}

/** The lab's network ends the program without a stack if it cannot write into the reply. */
export function findReplyPassedByValue(lines: readonly string[]): RpcTypeMismatch | undefined {
  const words = "decode reply: gob: attempt to decode into a non-pointer";
  if (!lines.some((line) => line.includes(words))) return undefined;
  return { kind: "misfit", types: undefined, at: undefined };
}

/** The fields in lower case of a struct; undefined if it has none, or is not the student's. */
export function findUnexportedFields(
  type: string,
  files: readonly GoSourceFile[],
): UnexportedFields | undefined {
  const [struct, other] = files
    .filter(({ isStudents }) => isStudents)
    .flatMap((file) => {
      const structs = structsIn(file.syntax.root).filter(({ name }) => name === type);
      return structs.map(({ fields }) => {
        return fields.map(({ text, line }) => ({ name: text, file: file.path, line }));
      });
    });
  // Raft and the service on top of it may have structs of the same name.
  if (struct === undefined || other !== undefined) return undefined;
  const fields = struct.filter(({ name }) => /^[a-z]/.test(name));
  return fields.length === 0
    ? undefined
    : { kind: "hiddenFields", type, fields, hasPanicked: false };
}

function withoutPackage(type: string): string {
  return type.replace(/^(\*?)\w+\./, "$1");
}

/** The call of a handler that takes this type; undefined if there are several. */
function onlyCallTaking(type: string, files: readonly GoSourceFile[]): ProgramLine | undefined {
  const own = files.filter(({ isStudents }) => isStudents);
  const handlers = own
    .flatMap(({ functions }) => functions)
    .filter(({ parameters }) => parameters[0]?.type === type)
    .map(({ name }) => name);
  const [call, other] = own
    .flatMap((file) => callsWithStringArgument(file, /\.Call$/))
    .filter(({ text }) => handlers.some((name) => text.endsWith(`.${name}`)));
  return other === undefined ? call?.at : undefined;
}
