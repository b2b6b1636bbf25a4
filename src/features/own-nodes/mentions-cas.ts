import { isCode, readProjectFiles } from "./proposal/index.ts";

const signs = ['"cas"', "'cas'", "`cas`", "cas_ok", "CasOk"];

/** Whether the code of a project names Maelstrom's cas, so that its nodes probably have a handler for it. */
export async function mentionsCas(project: string): Promise<boolean> {
  const { files } = await readProjectFiles(project);
  return files.filter(isCode).some(({ text }) => signs.some((sign) => text.includes(sign)));
}
