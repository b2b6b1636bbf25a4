import { answerLimits, nameKey } from "../../answers/index.ts";
import type { Host, TextValidation } from "../../../../commands/index.ts";

/** Asks for the name. `known` is the one that the student wants to correct, or empty. `why` replaces the prompt. */
export async function askStudentName(
  known: string,
  host: Host,
  why?: string,
): Promise<string | undefined> {
  const answer = await host.askText({
    title: "Your Name",
    prompt:
      why ??
      (known === ""
        ? "Your questions are generated from your name. Use the same name as on your other work."
        : "Use the same name as on your other work. Your answers so far are kept."),
    placeholder: "First name and last name",
    value: known,
    validate: (name) => validateName(name),
    button: null,
  });
  return answer?.text;
}

function validateName(name: string): TextValidation {
  if (name.length > answerLimits.name) {
    const message = `A name can have at most ${answerLimits.name} characters.`;
    return { isAcceptable: false, message: { message, severity: "error" } };
  }
  const refusal = "Type your name.";
  return { isAcceptable: nameKey(name) !== "", message: undefined, refusal };
}
