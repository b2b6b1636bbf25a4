/** The contexts of a window. One that is missing is false, as in VS Code. */
export type ContextValues = Readonly<Record<string, unknown>>;

/**
 * Evaluates a `when` clause of package.json.
 *
 * @throws if the clause uses more than `!`, `&&`, `||`, `==`, `!=` and brackets
 */
export function clauseHolds(clause: string, contexts: ContextValues): boolean {
  const tokens: string[] = clause.match(/'[^']*'|&&|\|\||[=!]=|[\w.-]+|\S/g) ?? [];
  const takes = (token: string): boolean => tokens[0] === token && tokens.shift() === token;
  const next = (): string => tokens.shift() ?? "";
  // Each operand must be read, even if the first one decides the result.
  const any = (): boolean => {
    const operands = [all()];
    while (takes("||")) operands.push(all());
    return operands.includes(true);
  };
  const all = (): boolean => {
    const operands = [one()];
    while (takes("&&")) operands.push(one());
    return !operands.includes(false);
  };
  const one = (): boolean => {
    if (takes("!")) return !one();
    if (takes("(")) {
      const inner = any();
      if (!takes(")")) throw new Error(`a bracket stays open in ${clause}`);
      return inner;
    }
    const name = next();
    const value = contexts[name];
    if (takes("==")) return value === next().replaceAll("'", "");
    if (takes("!=")) return value !== next().replaceAll("'", "");
    return name === "true" || Boolean(value);
  };
  const result = any();
  if (tokens.length > 0) throw new Error(`cannot read ${tokens.join(" ")} in ${clause}`);
  return result;
}
