import { dirname, join, relative, sep } from "node:path";
import protobuf from "protobufjs";
import descriptor from "protobufjs/ext/descriptor.js";
import { textOfBytes } from "../../../../platform/index.ts";
import { errorText, readRegular, listFolder } from "../../../../platform/node/index.ts";
import { StartFailure } from "../../wire.ts";
import {
  GrpcMethods,
  type GrpcMessageType,
  type GrpcMethod,
  type RequestField,
} from "./grpc-methods.ts";
import { plainValues } from "./plain-values.ts";

const limits = { folders: 2000, files: 100, fileBytes: 1024 * 1024 };
const foreignFolders = /^(?:\..*|node_modules|site-packages|vendor|target|__pycache__)$/;

/**
 * Reads the methods of gRPC from the named `.proto` files. If none is named, it reads those of the project,
 * and the code that was generated for Python.
 *
 * @throws StartFailure if a named file cannot be read
 */
export async function readGrpcMethods(
  project: string,
  named: readonly string[],
): Promise<GrpcMethods> {
  const found = await declaringFiles(project);
  const declared: GrpcMethod[] = [];
  const generated: GrpcMethod[] = [];
  const problems: string[] = [];
  for (const path of named.length > 0 ? named : found) {
    const file = relative(project, path).replaceAll(sep, "/");
    try {
      const root = new protobuf.Root();
      const isGenerated = path.endsWith(".py");
      const whole = isGenerated ? await rootOfPython(path) : await addProto(root, path, found);
      (isGenerated ? generated : declared).push(...methodsIn(whole.resolveAll(), file));
    } catch (error) {
      const problem = `${file} cannot be read: ${errorText(error)}.`;
      if (named.length > 0) throw new StartFailure(problem);
      problems.push(problem);
    }
  }
  return new GrpcMethods([declared, generated], problems);
}

/** The `.proto` and `_pb2.py` files of the project, those near its top first. */
async function declaringFiles(project: string): Promise<readonly string[]> {
  const folders = [project];
  const files: string[] = [];
  for (const folder of folders) {
    for (const entry of await listFolder(folder).catch(() => [])) {
      const path = join(folder, entry.name);
      if (entry.isFile() && /(?:\.proto|_pb2\.py)$/.test(entry.name)) files.push(path);
      const isOwn = entry.isDirectory() && !foreignFolders.test(entry.name);
      if (isOwn && folders.length < limits.folders) folders.push(path);
    }
  }
  return files.slice(0, limits.files);
}

async function textOf(path: string): Promise<string> {
  const bytes = await readRegular(path, limits.fileBytes);
  if (bytes === undefined) throw new Error("it is larger than 1 MB");
  return textOfBytes(bytes);
}

/** Adds a file and its imports. We do not know the paths that protoc was given, so an import is found by its end. */
async function addProto(
  root: protobuf.Root,
  path: string,
  others: readonly string[],
): Promise<protobuf.Root> {
  if (root.files.includes(path)) return root;
  root.files.push(path);
  const { imports = [] } = protobuf.parse(await textOf(path), root, { keepCase: true });
  for (const name of imports) {
    const builtIn = protobuf.common.get(name)?.nested;
    const file =
      others.find((other) => other === join(dirname(path), name)) ??
      others.find((other) => other.endsWith(join(sep, name)));
    if (builtIn === undefined) {
      // An import that is missing matters only if one of its types is used, and that is reported.
      if (file !== undefined) await addProto(root, file, others);
    } else if (!root.files.includes(name)) {
      root.files.push(name);
      root.addJSON(builtIn);
    }
  }
  return root;
}

async function rootOfPython(path: string): Promise<protobuf.Root> {
  const bytes = descriptorInPython(await textOf(path));
  if (bytes === undefined) throw new Error("it has no descriptor");
  const file = [descriptor.FileDescriptorProto.decode(bytes)];
  const set = descriptor.FileDescriptorSet.encode({ file }).finish();
  const root = protobuf.Root.fromDescriptor(set, { keepCase: true });
  for (const name of ["empty", "timestamp", "duration", "wrappers"]) {
    root.addJSON(protobuf.common.get(`google/protobuf/${name}.proto`)?.nested ?? {});
  }
  return root;
}

function methodsIn(space: protobuf.ReflectionObject, file: string): readonly GrpcMethod[] {
  if (!(space instanceof protobuf.Service)) {
    const inner = space instanceof protobuf.Namespace ? space.nestedArray : [];
    return inner.flatMap((each) => methodsIn(each, file));
  }
  return space.methodsArray.map((method) => {
    const request = space.lookupType(method.requestType);
    const reply = space.lookupType(method.responseType);
    return {
      path: `/${space.fullName.slice(1)}/${method.name}`,
      name: method.name,
      file,
      streamsRequests: method.requestStream === true,
      streamsReplies: method.responseStream === true,
      request: messageTypeOf(request),
      reply: messageTypeOf(reply),
      shape: JSON.stringify([shapeOf(request, new Set()), shapeOf(reply, new Set())]),
    };
  });
}

function shapeOf(type: protobuf.Type, seen: Set<protobuf.Type>): unknown {
  if (seen.has(type)) return type.name;
  seen.add(type);
  return type.fieldsArray.map(({ id, name, type: typeName, resolvedType, repeated }) => [
    id,
    name,
    repeated,
    resolvedType instanceof protobuf.Type ? shapeOf(resolvedType, seen) : typeName,
  ]);
}

function messageTypeOf(type: protobuf.Type): GrpcMessageType {
  const fields = new Map(
    type.fieldsArray.map((field) => [
      field.name,
      `${field.repeated ? "repeated " : ""}${field.type}`,
    ]),
  );
  const names = [...fields.keys()];
  return {
    fields,
    parts: partsOf(type, true),
    decode(bytes) {
      try {
        // Zero and false are not sent, but a term 0 and a refused vote are values like any other.
        const options = { defaults: true, longs: Number, enums: String };
        const values = Object.entries(type.toObject(type.decode(bytes), options));
        // The library puts lists first. People expect the order of their file.
        const ordered = values.toSorted(([a], [b]) => names.indexOf(a) - names.indexOf(b));
        return plainValues(Object.fromEntries(ordered));
      } catch {
        return undefined;
      }
    },
    encode(values) {
      // The library would read a string for a field of bytes as base64.
      const entries = Object.entries(values).map(([name, value]) => [
        name,
        fields.get(name) === "bytes" && typeof value === "string" ? Buffer.from(value) : value,
      ]);
      try {
        return type.encode(type.fromObject(Object.fromEntries(entries))).finish();
      } catch {
        return undefined;
      }
    },
  };
}

/** Only the outer message has its bytes and numbers converted, so an inner one offers only its texts. */
function partsOf(type: protobuf.Type, isOuter: boolean): readonly RequestField[] {
  return type.fieldsArray.map(
    ({ name, type: typeName, resolvedType, repeated, map }): RequestField => {
      if (repeated || map) return { name, kind: "other" };
      if (resolvedType instanceof protobuf.Enum)
        return { name, kind: "choice", choices: Object.keys(resolvedType.values) };
      if (resolvedType instanceof protobuf.Type && isOuter)
        return { name, kind: "group", fields: partsOf(resolvedType, false) };
      if (typeName === "string" || (typeName === "bytes" && isOuter)) return { name, kind: "text" };
      const isNumber = isOuter && /^(?:[su]?int|s?fixed)\d\d$/.test(typeName);
      return { name, kind: isNumber ? "number" : "other" };
    },
  );
}

const escapes: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t" };

/** The descriptor of a `.proto` file, which protoc writes into a `_pb2.py` as a literal of bytes. */
function descriptorInPython(code: string): Buffer | undefined {
  const opening = /AddSerializedFile\(\s{0,40}b['"]|serialized_pb=(?:b|_b\()['"]/.exec(code);
  if (opening === null) return undefined;
  const start = opening.index + opening[0].length;
  let end = start;
  while (end < code.length && code[end] !== code[start - 1]) end += code[end] === "\\" ? 2 : 1;
  const text = code
    .slice(start, end)
    .replaceAll(/\\(x[\da-f]{2}|[0-7]{1,3}|.)/g, (_, escape: string) => {
      if (escape.startsWith("x")) return String.fromCodePoint(Number.parseInt(escape.slice(1), 16));
      if (/^[0-7]/.test(escape)) return String.fromCodePoint(Number.parseInt(escape, 8));
      return escapes[escape] ?? escape;
    });
  return Buffer.from(text, "latin1");
}
