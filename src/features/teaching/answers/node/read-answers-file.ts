import { realpath } from "node:fs/promises";
import { errorName } from "../../../../cluster/index.ts";
import { strictTextOfBytes } from "../../../../platform/index.ts";
import { isNotFoundError, readRegular } from "../../../../platform/node/index.ts";
import { answerLimits } from "../answers.ts";
import {
  answersTooLarge,
  readAnswers,
  unreadableAnswers,
  type ReadAnswersResult,
} from "../read-answers.ts";

/** A file with answers, as it was found. */
export interface AnswersFileContents {
  readonly read: ReadAnswersResult;
  /** Null if the file cannot be read or decoded. */
  readonly text: string | null;
}

/** Null if there is no such file. It never rejects. */
export async function readAnswersFile(path: string): Promise<AnswersFileContents | null> {
  try {
    const bytes = await readRegular(await realpath(path), answerLimits.fileBytes);
    if (bytes === undefined) return { read: answersTooLarge, text: null };
    return { read: readAnswers(bytes), text: strictTextOfBytes(bytes) ?? null };
  } catch (error) {
    if (isNotFoundError(error)) return null;
    return { read: unreadableAnswers(`cannot be read (${errorName(error)})`), text: null };
  }
}
