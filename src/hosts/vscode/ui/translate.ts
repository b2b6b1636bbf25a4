import { l10n } from "vscode";
import type { FormatContext } from "../../../views/wording/sentences/index.ts";

/** Translates a text into the language of VS Code. It is passed to code that must not depend on VS Code. */
export const t: FormatContext["t"] = (text, ...values) => l10n.t(text, ...values);
