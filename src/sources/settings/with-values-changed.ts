import { applyEdits, visit, type Edit, type JSONPath } from "jsonc-parser";

/** Replaces each string value for which `change` returns a new one. Comments and the layout stay. */
export function withValuesChanged(
  text: string,
  change: (path: JSONPath, value: string) => string | undefined,
): string {
  const edits: Edit[] = [];
  visit(
    text,
    {
      onLiteralValue(value: unknown, offset, length, _line, _column, pathOf) {
        const changed = typeof value === "string" ? change(pathOf(), value) : undefined;
        if (changed !== undefined) edits.push({ offset, length, content: JSON.stringify(changed) });
      },
    },
    { allowTrailingComma: true },
  );
  return applyEdits(text, edits);
}
