/**
 * The name of the file of which a sync client has made this conflict copy; undefined if it is no such copy.
 * OneDrive turns `a.log` into `a-COMPUTER.log`, iCloud into `a 2.log`, and Dropbox into
 * `a (Ann's conflicted copy 2026-11-25).log`.
 *
 * People choose such names, too, as in `node-1.log`. So the caller says how the original begins: `stem` must match
 * its whole name without the ending, at the start of `name`.
 */
export function conflictOriginalOf(name: string, stem: RegExp): string | undefined {
  const [original] = stem.exec(name) ?? [];
  if (original === undefined) return undefined;
  const dot = name.lastIndexOf(".");
  const extension = dot < original.length ? "" : name.slice(dot);
  const suffix = name.slice(original.length, name.length - extension.length);
  // A person or a program would write `-debug` or `-old`. Most computers have a capital in their name.
  const isComputer =
    /^-[^.]{1,80}$/.test(suffix) && (/\p{Lu}/u.test(suffix) || ownExtensions.test(extension));
  return isComputer || otherConflictSuffixes.test(suffix) ? original + extension : undefined;
}

/** Few other programs write files with these endings. */
const ownExtensions = /^\.(?:wal|snapshot|crashed|storage|state_machine|rafttrace)$/;

const otherConflictSuffixes = /^(?: \d{1,3}| \([^()]{0,80}conflicted copy[^()]{0,30}\))$/;
