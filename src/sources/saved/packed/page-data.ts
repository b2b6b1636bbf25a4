import * as v from "valibot";
import { CannotUnpack, unpackBytes, type PackedBytes } from "./unpack.ts";

/** What was put into `raft-lab.html`. Nothing is unpacked before it is asked for. */
export interface PageData {
  readonly run?: {
    readonly name: string;
    /** The text of a `.rafttrace`. @throws CannotUnpack */
    readonly unpack: (signal?: AbortSignal) => Promise<Uint8Array>;
  };
  /** @throws CannotUnpack */
  readonly course?: () => Promise<CourseTexts>;
}

/** The text files of a course, by their names. */
export type CourseTexts = ReadonlyMap<string, string>;

/** The id of the element whose text is the data, as JSON. */
export const pageDataId = "raft-lab-data";

export const pageDataVersion = 1;

/** Writers and readers have these limits. docs/formats.md lists them, too. */
export const pageLimits = {
  /** The run as it stands in the page. With the rest, the page stays below the limit of a report. */
  packedBytes: 40 * 1024 * 1024,
  /** The run after unpacking. */
  runBytes: 200 * 1024 * 1024,
  /** All files of the course after unpacking. */
  courseBytes: 4 * 1024 * 1024,
  /** The name of the run. */
  nameLength: 255,
} as const;

const packed = { bytes: v.pipe(v.number(), v.integer(), v.minValue(0)), gzip: v.string() };
const versioned = v.object({ version: v.pipe(v.number(), v.integer(), v.minValue(1)) });
const stored = v.object({
  run: v.optional(
    v.object({ name: v.pipe(v.string(), v.maxLength(pageLimits.nameLength)), ...packed }),
  ),
  course: v.optional(v.object(packed)),
});
const namedTexts = v.array(v.tuple([v.string(), v.string()]));

/**
 * Reads the text of the element with the data.
 *
 * @throws CannotUnpack
 */
export function parsePageData(json: string): PageData {
  if (decodedAs(versioned, json).version > pageDataVersion) {
    throw new CannotUnpack("A newer version of Raft Lab has packed the data in this page.");
  }
  const { run, course } = decodedAs(stored, json);
  return {
    ...(run && {
      run: { name: run.name, unpack: (signal) => within(pageLimits.runBytes, run, signal) },
    }),
    ...(course && {
      async course() {
        const bytes = await within(pageLimits.courseBytes, course);
        return new Map(decodedAs(namedTexts, new TextDecoder().decode(bytes)));
      },
    }),
  };
}

/**
 * Finds the data in the text of a page, without parsing its HTML; undefined if the page has none.
 *
 * @throws CannotUnpack
 */
export function findPageDataInHtml(html: string): PageData | undefined {
  // The page's own script has only the id, without the attribute around it.
  const tag = html.lastIndexOf(["id=", pageDataId, ""].join('"'));
  if (tag === -1) return undefined;
  const start = html.indexOf(">", tag) + 1;
  const end = html.indexOf("<", start);
  return parsePageData(html.slice(start, end === -1 ? undefined : end));
}

function decodedAs<Schema extends v.GenericSchema>(schema: Schema, json: string) {
  try {
    return v.parse(schema, JSON.parse(json));
  } catch {
    throw damaged();
  }
}

async function within(limit: number, data: PackedBytes, signal?: AbortSignal): Promise<Uint8Array> {
  if (data.bytes > limit) {
    throw new CannotUnpack(`The data in this page is larger than ${limit / 1024 / 1024} MB.`);
  }
  const bytes = await unpackBytes(data, signal);
  if (typeof bytes === "string") throw damaged();
  return bytes;
}

function damaged(): CannotUnpack {
  return new CannotUnpack("The data in this page is damaged or cut off.");
}
