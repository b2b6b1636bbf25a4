/**
 * The figures that a command measured, by name. The command prints them as its last line, and also
 * writes them as JSON if asked.
 */
export type Figures = Readonly<Record<string, number | string>>;

/** `name=value name=value …` */
export function figuresLine(figures: Figures): string {
  return Object.entries(figures)
    .map(([name, value]) => `${name}=${value}`)
    .join(" ");
}
