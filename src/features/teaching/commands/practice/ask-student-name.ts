import { answerLimits, nameKey } from "../../answers/index.ts";
import type { Host, TextValidation } from "../../../../commands/index.ts";

/** Asks for the name. `known` is the one that the student wants to correct, or empty. `why` replaces the prompt. */
export async function askStudentName(
  known: string,
  host: Host,
  why?: string,
): Promise<string | undefined> {
  const { t } = host;
  const answer = await host.askText({
    title: t("Your Name"),
    prompt:
      why ??
      (known === ""
        ? t("Your questions are generated from your name. Use the same name as on your other work.")
        : t("Use the same name as on your other work. Your answers so far are kept.")),
    placeholder: t("First name and last name"),
    value: known,
    validate: (name) => validateName(name, host),
    button: null,
  });
  return answer?.text;
}

function validateName(name: string, { t }: Host): TextValidation {
  if (name.length > answerLimits.name) {
    const message = t("A name can have at most {0} characters.", answerLimits.name);
    return { isAcceptable: false, message: { message, severity: "error" } };
  }
  const refusal = t("Type your name.");
  return { isAcceptable: nameKey(name) !== "", message: undefined, refusal };
}
