import { isHtmlFile, isOtherArchive, isSavedRunFile, isZip, stemOf } from "./file-types.ts";

/** What a course site tells by the name of a file or folder in its download. */
export interface CourseSiteFileName {
  readonly site: "Moodle" | "Blackboard" | "Brightspace" | "Canvas";
  /** The same for all uploads of one person, and different for namesakes. */
  readonly key: string;
  readonly person: string;
  /** The site's number or user name for the person; empty if the name has none. */
  readonly id: string;
  /** The name that the student gave to the file; empty if the site made the file or folder. */
  readonly file: string;
  /** When the person handed it in, on sites that keep every attempt; null on the others. */
  readonly attempt: number | null;
}

/**
 * Reads the names that course sites have made. Other names are missing from the result. `folders` are those of
 * the names that belong to folders.
 */
export function parseCourseSiteFileNames(
  names: readonly string[],
  folders: ReadonlySet<string> = new Set(),
): ReadonlyMap<string, CourseSiteFileName> {
  const found = new Map<string, CourseSiteFileName>();
  for (const name of names) {
    const plain = name.normalize("NFC");
    const read =
      ofMoodle(plain) ??
      ofBlackboard(plain) ??
      ofBrightspace(plain) ??
      ofCanvasQuiz(plain) ??
      ofCanvas(plain);
    if (read !== undefined) found.set(name, read);
  }
  for (const name of onlyLikeCanvas(found, folders)) found.delete(name);
  return found;
}

/**
 * `Zoë Ito_123_assignsubmission_file_` is a folder, and `…_onlinetext_` is another. In a download without
 * folders, the name of the file follows.
 */
function ofMoodle(name: string): CourseSiteFileName | undefined {
  const [start, key] = /^(.{1,250}?)_assignsubmission_[a-z]{1,40}_?/.exec(name) ?? [];
  if (start === undefined || key === undefined) return undefined;
  const person = key.replace(/_\d{1,20}$/, "");
  const id = key.slice(person.length + 1);
  return { site: "Moodle", key, person, id, file: name.slice(start.length), attempt: null };
}

/** `Lab 4_zito_attempt_2026-11-25-12-20-31_lab.zip`, with a receipt `…-31.txt` for each attempt. */
function ofBlackboard(name: string): CourseSiteFileName | undefined {
  const form = /^(.{1,250}?)_attempt_(\d{4}(?:-\d\d){5})_?/;
  const [start, key, time] = form.exec(name) ?? [];
  if (start === undefined || key === undefined || time === undefined) return undefined;
  const person = key.slice(key.lastIndexOf("_") + 1);
  return {
    site: "Blackboard",
    key,
    person,
    id: person,
    file: start.endsWith("_") ? name.slice(start.length) : "",
    attempt: Number(time.replaceAll("-", "")),
  };
}

/** `123-456 - Zoë Ito - Nov 25, 2026 1220 PM` is a folder. Or ` - ` and the name of a file follow. */
function ofBrightspace(name: string): CourseSiteFileName | undefined {
  const [numbers = "", person, time, ...file] = name.split(" - ");
  if (!/^\d{1,20}-\d{1,20}$/.test(numbers) || !person || time === undefined) return undefined;
  // The date is in the language of the site. If we cannot read it, no attempt counts as the latest.
  const attempt = Date.parse(time.replace(/(\d\d)( [AP]M)$/, ":$1$2")) || 0;
  return {
    site: "Brightspace",
    key: `${numbers} ${person}`,
    person,
    id: numbers.slice(0, numbers.indexOf("-")),
    file: file.join(" - "),
    attempt,
  };
}

/** `ito_zoe123_question_456_789_lab.zip` has the numbers of the person, the question and the upload. */
function ofCanvasQuiz(name: string): CourseSiteFileName | undefined {
  const [start, key] = /^(.{1,200}?\d)_question_\d{1,20}_\d{1,20}_/.exec(name) ?? [];
  if (start === undefined || key === undefined) return undefined;
  const id = /\d{1,20}$/.exec(key)?.[0] ?? "";
  return { site: "Canvas", key, person: key, id, file: name.slice(start.length), attempt: null };
}

const canvasForm =
  /^(?:(?:LATE_)?(anon_[A-Za-z\d]{1,20})|(.{1,200}?)_(?:LATE_|late_)?(\d{1,20}))_(?:\d{1,20}_|(?=(?:text|link)\.html$))/;

/**
 * `itozoe_123_456_lab.zip` has the numbers of the person and of the upload. `LATE_` may precede them, and
 * with anonymous grading `anon_Ab1Cd` replaces the person. Typed text is `itozoe_123_text.html`.
 */
function ofCanvas(name: string): CourseSiteFileName | undefined {
  const [start, anonymous, named = "", id] = canvasForm.exec(name) ?? [];
  if (start === undefined) return undefined;
  const [key, person] = [anonymous ?? `${named}_${id}`, anonymous ?? named];
  return {
    site: "Canvas",
    key,
    person,
    id: id ?? "",
    file: name.slice(start.length),
    attempt: null,
  };
}

/**
 * Names such as `lab_4_1_anna.zip` and `lab_4_2_ben.zip` look like two uploads of one person in Canvas. If
 * we believed that, one of the two would have no row. In Canvas each upload has a number of its own, and
 * nobody hands in more zips, or more reports, than the class has people.
 */
function onlyLikeCanvas(
  found: ReadonlyMap<string, CourseSiteFileName>,
  folders: ReadonlySet<string>,
): readonly string[] {
  const all = [...found].filter(([, { site }]) => site === "Canvas");
  const max = Math.max(2, new Set(all.map(([, { person }]) => person)).size);
  const isPack = (name: string) => folders.has(name) || isZip(name) || isOtherArchive(name);
  const isText = (name: string) => /\.(?:pdf|docx?|odt)$/i.test(name);
  const doubted = new Set<string>();
  for (const key of new Set(all.map(([, each]) => each.key))) {
    const names = all.flatMap(([name, each]) => (each.key === key ? name : []));
    for (const isOfKind of [isPack, isHtmlFile, isSavedRunFile, isText]) {
      const stems = new Set(names.filter(isOfKind).map(stemOf));
      const uploads = new Set([...stems].map((stem) => canvasForm.exec(stem)?.[0]));
      if (uploads.size < stems.size || stems.size > max) doubted.add(key);
    }
  }
  return all.filter(([, { key }]) => doubted.has(key)).map(([name]) => name);
}
