import { zipMembers, type ArchiveMember } from "../../../../sources/other-logs/node/index.ts";
import { formatDetectionBytes } from "../../../../sources/file-text/index.ts";
import {
  joinSubmissionPath,
  UnreadableSubmission,
  type SubmissionFile,
  type SubmissionReadBudget,
} from "./submission-file.ts";

/** The path of a zip on disk, or the bytes of a zip that lies in another zip. */
export type ZipSource = string | Buffer;

export interface OpenZip {
  readonly files: readonly SubmissionFile[];
  /** True if a password or an unknown compression method keeps a file closed. */
  readonly hasLockedFiles: boolean;
  readonly close: () => void;
}

/**
 * Lists the files in a zip. Nothing is unpacked to disk, and a file is unpacked only when it is read. `path`
 * is the path of the zip inside the submission, or "" if the zip is the submission.
 *
 * @throws Unreadable
 */
export async function openZip(
  source: ZipSource,
  path: string,
  budget: SubmissionReadBudget,
): Promise<OpenZip> {
  const at = path === "" ? "The zip" : path;
  const zip = await asked(at, () => zipMembers(source));
  try {
    budget.takeFiles(at, zip.count);
    const members = await asked(at, zip.list);
    const files = members.flatMap((member): readonly SubmissionFile[] => {
      if (member.path === undefined) return [];
      const full = joinSubmissionPath(path, member.path);
      const read = () => unpacked(member, full, budget);
      const readStart = () => startOfMember(member);
      return [{ path: full, bytes: member.bytes, onDisk: null, read, readStart }];
    });
    const hasLockedFiles = members.some(
      ({ obstacle }) => obstacle === "password" || obstacle === "method",
    );
    return { files, hasLockedFiles, close: zip.close };
  } catch (error) {
    zip.close();
    throw error;
  }
}

async function unpacked(
  member: ArchiveMember,
  path: string,
  budget: SubmissionReadBudget,
): Promise<Uint8Array> {
  if (member.obstacle === "password")
    throw new UnreadableSubmission(`${path} is encrypted with a password.`);
  if (member.obstacle === "method") {
    throw new UnreadableSubmission(`${path} uses a compression method that Raft Lab cannot read.`);
  }
  budget.take(path, member.bytes);
  return asked(path, async () => {
    const pieces: Uint8Array[] = [];
    for await (const piece of member.pieces()) pieces.push(piece);
    return Buffer.concat(pieces);
  });
}

async function startOfMember(member: ArchiveMember): Promise<Uint8Array> {
  let start = Buffer.alloc(0);
  for await (const piece of member.pieces()) {
    start = Buffer.concat([start, piece]);
    if (start.length >= formatDetectionBytes) break;
  }
  return start;
}

async function asked<Result>(at: string, work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof UnreadableSubmission) throw error;
    throw new UnreadableSubmission(`${at} is damaged, incomplete, or not a zip.`, { cause: error });
  }
}
