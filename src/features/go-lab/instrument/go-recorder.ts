import { readBundledGoFile } from "../lab/go-file.ts";

/** The Go packages that the recorder imports. It gives them names that the lab's own code will not have. */
export const goRecorderImports: Readonly<Record<string, string>> = {
  raftlabBytes: "bytes",
  raftlabBinary: "encoding/binary",
  raftlabCrc: "hash/crc32",
  raftlabFmt: "fmt",
  raftlabOs: "os",
  raftlabReflect: "reflect",
  raftlabRuntime: "runtime",
  raftlabStrconv: "strconv",
  raftlabStrings: "strings",
  raftlabLocks: "sync",
  raftlabTime: "time",
  raftlabUnsafe: "unsafe",
};

const packageClause = "\npackage labrpc\n";

/** The declarations in these files of `virtual/go/recorder`, to be appended to the lab's labrpc.go. */
export async function readGoRecorder(...names: readonly string[]): Promise<string> {
  const texts = await Promise.all(names.map((name) => readBundledGoFile(`recorder/${name}.go`)));
  return texts
    .map((text) => text.slice(text.indexOf(packageClause) + packageClause.length))
    .join("");
}
