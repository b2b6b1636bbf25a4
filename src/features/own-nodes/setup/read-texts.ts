import * as v from "valibot";
import type { Setting } from "../../../sources/settings/index.ts";
import { placeholderMistakeIn } from "./placeholders.ts";

/** A number counts as its digits. */
const plainText = v.pipe(v.union([v.string(), v.number()]), v.transform(String), v.excludes("\0"));

export function readPlainText(setting: Setting, subject?: string): string | undefined {
  return setting.read(plainText, "a text in quotes", subject);
}

/** A text that may have placeholders. */
export function readTemplateText(setting: Setting, subject?: string): string | undefined {
  const text = readPlainText(setting, subject);
  const mistake = placeholderMistakeIn(text ?? "");
  return mistake === undefined ? text : setting.refuse(mistake);
}

/** An object whose values are texts that may have placeholders. */
export function readTemplateTexts(setting: Setting): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Array.from(setting.record(), ([name, each]) => [name, readTemplateText(each) ?? ""]),
  );
}
