import { runProcess, type RunProcessOptions } from "../lab/run-process.ts";

/** Runs a program that prints little, and returns all that it has printed. */
export async function captureOutput(
  program: string,
  parameters: readonly string[],
  folder: string,
  run: Omit<RunProcessOptions, "program" | "parameters" | "folder">,
): Promise<{ readonly isOk: boolean; readonly output: string }> {
  let output = "";
  const onOutput = (text: string): void => {
    output += text;
    run.onOutput?.(text);
  };
  const ended = await runProcess({ ...run, program, parameters, folder, onOutput });
  return { isOk: ended?.code === 0, output };
}
