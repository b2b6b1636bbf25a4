import { setImmediate } from "node:timers/promises";
import { ArchiveNames } from "./archive-names.ts";
import type { ArchiveMember } from "./zip-members.ts";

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

  /** The decoder gets a piece only while we wait. At a damage, it discards all that it has read ahead. */
  async function* valuesOf<T>(reader: ReadableStreamDefaultReader<T>): AsyncGenerator<T> {
    for (;;) {
      const reading = reader.read();
      while ((await Promise.race([reading, setImmediate()])) === undefined) {
        const { done, value } = await pieces.next();
        // The source reuses its buffer. An error of the decoder rejects `reading`, too.
        (done ? writer.close() : writer.write(Buffer.from(value))).catch(() => {});
      }
      const { done, value } = await reading;
      if (done) return;
      yield value;
    }
  }

  for await (const { header, body } of valuesOf(readable.getReader())) {
    count();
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
