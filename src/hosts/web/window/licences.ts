import { html } from "lit";
import { showDialog } from "../ui/dialog.ts";
import { partText } from "../ui/parts-of-file.ts";
import type { WebParts } from "./parts.ts";

export function offerLicences({ host, shell }: WebParts): void {
  const label = host.t("Licences");
  const text = () => html`<pre tabindex="0" autofocus>${partText("notices.txt")}</pre>`;
  shell.add({ area: "menu", label, icon: "info", press: () => showDialog(label, text) });
}
