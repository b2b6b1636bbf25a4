import { setImmediate } from "node:timers/promises";
import { ArchiveNames } from "./archive-names.ts";
import type { ArchiveMember } from "./zip-members.ts";

const blockBytes = 512;

/**
 * The files in a tar archive. A file can be read only until the next one is asked for. `count` is called for each
 * entry, also for a folder.
 *
 * @throws if the archive is damaged or breaks off
 */
export async function* tarMembers(
  pieces: AsyncIterator<Uint8Array>,
  count: () => void,
): AsyncGenerator<ArchiveMember> {
  const { createTarDecoder } = await import("modern-tar");
  const { readable, writable } = createTarDecoder({ strict: true });
  const [writer, names] = [writable.getWriter(), new ArchiveNames()];

  let rest: Uint8Array = new Uint8Array();
  let [fedBytes, endOfFile] = [0, 0];

  /** At a damage, the decoder discards all that it has read ahead. So it gets no more than the next header or file. */
  async function feed(): Promise<void> {
    const next = rest.length > 0 ? { done: false, value: rest } : await pieces.next();
    // An error of the decoder rejects the read, too.
    if (next.done === true) return void writer.close().catch(() => {});
    const wanted = Math.max(endOfFile - fedBytes, blockBytes - (fedBytes % blockBytes));
    // The source reuses its buffer.
    const piece = Buffer.from(next.value.subarray(0, wanted));
    rest = next.value.subarray(wanted);
    fedBytes += piece.length;
    writer.write(piece).catch(() => {});
  }

  async function* valuesOf<T>(reader: ReadableStreamDefaultReader<T>): AsyncGenerator<T> {
    for (;;) {
      const reading = reader.read();
      while ((await Promise.race([reading, setImmediate()])) === undefined) await feed();
      const { done, value } = await reading;
      if (done) return;
      yield value;
    }
  }

  for await (const { header, body } of valuesOf(readable.getReader())) {
    count();
    endOfFile = fedBytes + Math.ceil(header.size / blockBytes) * blockBytes;
    const content = body.getReader();
    // The content of such a file begins with the list of its holes.
    const sparseName = header.pax?.["GNU.sparse.name"];
    if (header.type !== "directory") {
      yield {
        // `tar -P` keeps the slash in front of /var/log.
        ...names.decode(Buffer.from((sparseName ?? header.name).replace(/^\//, "")), true),
        bytes: header.size,
        obstacle: header.type !== "file" ? "link" : sparseName === undefined ? null : "method",
        pieces: () => valuesOf(content),
      };
    }
    for await (const skipped of valuesOf(content)) void skipped;
  }
}
