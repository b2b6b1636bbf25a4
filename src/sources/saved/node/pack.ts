import { packBytes } from "../packed/pack-bytes.ts";
import { pageDataId, pageDataVersion, pageLimits, type CourseTexts } from "../packed/page-data.ts";
import type { PackedBytes } from "../packed/unpack.ts";

/** What goes into a web page. */
export interface PageContent {
  /** `text` is that of a `.rafttrace`, in pieces. */
  readonly run?: { readonly name: string; readonly text: Iterable<string> } | undefined;
  readonly course?: CourseTexts | undefined;
}

/** Why something does not fit into a web page, as a whole sentence. */
export class TooLargeForPage extends Error {
  override readonly name = "TooLargeForPage";
}

/**
 * Puts a run and a course into the text of `raft-lab.html`. The browser neither runs nor shows their element,
 * so the page's policy stays as it is.
 *
 * @throws TooLargeForPage
 */
export async function embedInPage(page: string, { run, course }: PageContent): Promise<string> {
  if (run === undefined && course === undefined) return page;
  const data = {
    version: pageDataVersion,
    run: run && { name: run.name.slice(0, pageLimits.nameLength), ...(await packedRun(run.text)) },
    course: course && (await packedCourse(course)),
  };
  // A name can neither end the element, nor change with the encoding of the page.
  const json = JSON.stringify(data).replace(/[<>\u007f-\uffff]/g, (character) => {
    return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
  });
  // The data stands last. So a page that was cut off still has its script, and can say so.
  const end = page.lastIndexOf("</body>");
  const element = `<script type="application/json" id="${pageDataId}">${json}</script>\n`;
  return page.slice(0, end) + element + page.slice(end);
}

async function packedRun(text: Iterable<string>): Promise<PackedBytes> {
  const packed = await packBytes(text);
  if (packed.bytes <= pageLimits.runBytes && packed.gzip.length <= pageLimits.packedBytes) {
    return packed;
  }
  throw new TooLargeForPage(
    "A web page can contain a run of at most 200 MB, or 40 MB after packing.",
  );
}

async function packedCourse(course: CourseTexts): Promise<PackedBytes> {
  const packed = await packBytes([JSON.stringify([...course])]);
  if (packed.bytes <= pageLimits.courseBytes) return packed;
  throw new TooLargeForPage("A web page can contain a course of at most 4 MB.");
}
