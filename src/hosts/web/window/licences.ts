import { html } from "lit";
import { showDialog } from "../ui/dialog.ts";
import { embeddedAssetText } from "../ui/embedded-assets.ts";
import type { WebContext } from "./web-context.ts";

export function addLicencesMenuItem({ shell }: WebContext): void {
  const label = "Licences";
  const text = () => html`<pre tabindex="0" autofocus>${embeddedAssetText("notices.txt")}</pre>`;
  shell.add({ area: "menu", label, icon: "info", press: () => showDialog(label, text) });
}
