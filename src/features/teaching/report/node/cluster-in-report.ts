import { posix } from "node:path";
import { textOfBytes } from "../../../../platform/index.ts";
import {
  CannotUnpack,
  parseClusterId,
  type EmbeddedFile,
} from "../../../../sources/saved/index.ts";

/** The id of the cluster that a report is about. Undefined for a draft, and for nodes of another program. */
export async function clusterIdInReport(
  embedded: readonly EmbeddedFile[],
): Promise<string | undefined> {
  try {
    const file = embedded.find(({ name }) => posix.basename(name) === "cluster.json");
    return file && parseClusterId(textOfBytes(await file.unpack()));
  } catch (error) {
    if (error instanceof CannotUnpack) return undefined;
    throw error;
  }
}
