import { l10n, type ExtensionContext } from "vscode";
import { textOfUserFile } from "../../../cluster/index.ts";
import type { TextJudgement } from "../../../commands/index.ts";
import { answerLimits, nameKey } from "../../../teaching/answers/index.ts";
import { carryLimits } from "../../../sources/saved/index.ts";
import { typedIn } from "../../../teaching/report/index.ts";
import { askText } from "../ui/ask.ts";
import { labReportOf } from "../window/lab-report.ts";
import { readSmallFile } from "./small-file.ts";

/** The name that the student has typed into the lab's report; undefined if there is none. */
export async function nameInReport(extension: ExtensionContext): Promise<string | undefined> {
  const bytes = await readSmallFile(labReportOf(extension), carryLimits.fileBytes).catch(
    () => null,
  );
  const name = (bytes && typedIn(textOfUserFile(bytes)))?.name ?? "";
  return nameKey(name) === "" ? undefined : name;
}

/** Asks for the name. `known` is the one that the student wants to correct, or empty. */
export async function askStudentName(known: string): Promise<string | undefined> {
  const answer = await askText({
    title: l10n.t("Your Name"),
    prompt:
      known === ""
        ? l10n.t("Your questions are made from your name. Write it as in your lab report.")
        : l10n.t("Write your name as in your lab report. Your answers so far are kept."),
    placeholder: l10n.t("First name and last name"),
    value: known,
    judge: judgeName,
    button: null,
  });
  return answer?.text;
}

function judgeName(name: string): TextJudgement {
  if (name.length > answerLimits.name) {
    const message = l10n.t("A name can have at most {0} characters.", answerLimits.name);
    return { isAcceptable: false, message: { message, severity: "error" } };
  }
  const refusal = l10n.t("Type your name.");
  return { isAcceptable: nameKey(name) !== "", message: undefined, refusal };
}
