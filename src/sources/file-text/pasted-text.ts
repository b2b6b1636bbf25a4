// The text that comes along when somebody copies entries from a terminal, or writes notes around them.

/** No prompt, comment or title needs a longer look. */
export const maxPastedTextLength = 400;

/** `grep` may put the file and the number of the line in front of an entry. */
export const grepPrefix = /^(?:([^\s:{]{1,200}\.\w{1,6}):)?(?:\d{1,9}:)?(?=\{)/;

const prompts: readonly RegExp[] = [
  // me@laptop:~/lab$, [me@laptop lab]$, me@laptop lab %, me@laptop ~/lab>
  /^\[?[\w.-]{1,40}@[^$%#>]{1,200}(?:[$%#>]|$)/,
  // PS C:\lab>, C:\lab>
  /^(?:PS\b|[A-Z]:\\)[^>]{0,200}>/,
  // $, bash-5.1$, laptop:lab me$, /data #
  /^(?:[^{"'$%]{0,100}(?:\$|(?<!\d)%)|[~/][^#>]{0,100}[#>]|>{1,3})(?= |$)/,
  // ➜  lab git:(main) ✗
  /^➜ {1,2}(?:[^:]{1,100} git:\(\S{1,100}\)(?: ✗)?|\S{1,100})/,
  /^[^{"'❯➜λ]{0,100}[❯➜λ]/,
];

/** True if the text begins with the prompt of a shell. */
export function isPrompt(text: string): boolean {
  return promptLength(text) > 0;
}

/** Where the command begins; 0 if the text begins with no prompt. */
export function promptLength(text: string): number {
  if (isComment(text)) return 0;
  const withoutEnvironment = text.replace(/^\([\w.-]{1,40}\) ?/, "");
  for (const prompt of prompts) {
    const match = prompt.exec(withoutEnvironment);
    if (match !== null) return text.length - withoutEnvironment.length + match[0].length;
  }
  return 0;
}

export function isComment(text: string): boolean {
  return text.startsWith("#") || text.startsWith("//");
}
