import { answerLimits, nameKey } from "../../teaching/answers/index.ts";
import type { Host } from "../host/host.ts";
import type { TextJudgement } from "../host/questions.ts";

/** Asks for the name. `known` is the one that the student wants to correct, or empty. `why` replaces the prompt. */
export async function askStudentName(
  known: string,
  host: Host,
  why?: string,
): Promise<string | undefined> {
  const { say } = host;
  const answer = await host.askText({
    title: say("Your Name"),
    prompt:
      why ??
      (known === ""
        ? say(
            "Your questions are generated from your name. Use the same name as on your other work.",
          )
        : say("Use the same name as on your other work. Your answers so far are kept.")),
    placeholder: say("First name and last name"),
    value: known,
    judge: (name) => judgeName(name, host),
    button: null,
  });
  return answer?.text;
}

function judgeName(name: string, { say }: Host): TextJudgement {
  if (name.length > answerLimits.name) {
    const message = say("A name can have at most {0} characters.", answerLimits.name);
    return { isAcceptable: false, message: { message, severity: "error" } };
  }
  const refusal = say("Type your name.");
  return { isAcceptable: nameKey(name) !== "", message: undefined, refusal };
}
