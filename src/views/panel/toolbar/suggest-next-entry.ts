/**
 * The entry that the Submit box proposes: the newest key that was set to a whole number, with the next
 * number. `commands` are as a user types them, oldest first.
 */
export function suggestNextEntry(commands: readonly string[]): string {
  const counters = commands.flatMap((command) => {
    const [, key, value] = /^(\w{1,12})=(\d{1,9})$/.exec(command) ?? [];
    return key === undefined ? [] : [{ key, value: Number(value) }];
  });
  const newest = counters.at(-1)?.key ?? "x";
  const values = counters.filter(({ key }) => key === newest).map(({ value }) => value);
  return `${newest}=${Math.max(0, ...values) + 1}`;
}
