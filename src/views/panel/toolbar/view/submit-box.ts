import { commandOf, commandOfObject } from "../../../../cluster/index.ts";
import type { NodeId } from "../../../../raft/index.ts";
import { isolateTextBoxKeys } from "../../../frame/view/index.ts";
import { entryProblemText } from "../../../wording/sentences/index.ts";
import { html } from "../../drawing/view/html.ts";
import { setAttributes, setText } from "../../drawing/view/svg.ts";
import type { Send } from "../../drawing/view/view.ts";
import { shownLeaderIn } from "../../cluster/voting.ts";
import type { PanelModel } from "../../model.ts";
import { noOpCommand, type NodePicture, type PanelPicture } from "../../protocol/protocol.ts";
import { suggestNextEntry } from "../suggest-next-entry.ts";
import { sendOff } from "./send-off.ts";

/** The text box beside Submit. It proposes the next entry until the user types another. */
export class SubmitBox {
  readonly element = html("input", "submit-text mono");
  /** Says why the text cannot be submitted, until the user changes it or leaves the box. */
  readonly error = html("div", "submit-error");
  readonly #send: Send;
  #commands: readonly string[] = [];
  /** The user can submit again before this entry is in a log. The up arrow brings it back. */
  #submitted = "";
  #submittedCommand = "";
  #unstoredId: number | undefined;
  #isEdited = false;
  #withdrawn: PanelModel["withdrawn"] | undefined;
  /** The end of the logs when the user submitted. Undefined once a leader has taken the entry. */
  #lastAtSubmit: number | undefined;
  /** The node that the user has chosen for the last entry. */
  #receiver: NodeId | undefined;
  #picture: PanelPicture | undefined;

  constructor(send: Send) {
    this.#send = send;
    setAttributes(this.element, {
      spellcheck: "false",
      autocapitalize: "off",
      autocomplete: "off",
      "aria-describedby": "submit-error",
    });
    setAttributes(this.error, { id: "submit-error", role: "alert" });
    this.element.addEventListener("input", () => {
      this.#isEdited = true;
      this.#showError("");
    });
    this.element.addEventListener("blur", () => this.#showError(""));
    this.element.addEventListener("keydown", (event) => {
      isolateTextBoxKeys(event);
      if (event.isComposing) return;
      if (event.key === "Enter") this.submit();
      if (event.key === "ArrowUp") this.#bringBack();
    });
  }

  /** The proposal follows the end of the logs, also while the user looks at earlier entries. */
  draw({ withdrawn }: PanelModel, picture: PanelPicture): void {
    const { logTable, clock, unstored, entryTally } = picture;
    const { first, last, commands } = logTable;
    if (unstored?.id !== this.#unstoredId && unstored?.command === this.#submittedCommand)
      this.#bringBack();
    this.#unstoredId = unstored?.id;
    if (withdrawn !== this.#withdrawn && withdrawn?.text === this.#submitted) this.#bringBack();
    this.#withdrawn = withdrawn;
    this.#followEntry(picture);
    if (clock.position === "live" && first + commands.length > last)
      // A lost entry is in no log. To propose it again would give two entries one name.
      this.#commands = [...commands, entryTally?.last?.command ?? ""];
    setAttributes(this.element, { "aria-label": "Entry to submit" });
    this.#propose();
  }

  /** Without a node, the entry goes to the leader. */
  submit(node?: NodeId): void {
    const text = this.element.value.trim() || this.element.placeholder;
    const isObject = text.startsWith("{");
    const parsed = isObject ? commandOfObject(text) : commandOf(text);
    if (parsed.kind !== "command") {
      this.element.focus();
      return this.#showError(entryProblemText(parsed, text));
    }
    this.#send({
      kind: "run",
      command: "submitEntry",
      text,
      isObject,
      ...(node !== undefined && { node }),
    });
    this.#submittedCommand = parsed.command;
    this.#submitted = text;
    this.#receiver = node;
    this.#lastAtSubmit = this.#receiverIn(this.#picture)?.lastLogIndex ?? 0;
    this.#isEdited = false;
    this.#propose();
  }

  #showError(text: string): void {
    setText(this.error, text);
    setAttributes(this.element, { "aria-invalid": text === "" ? null : "true" });
  }

  /** The entry leaves the box only when the log of the leader shows it. */
  #followEntry(picture: PanelPicture): void {
    this.#picture = picture;
    const leader = this.#receiverIn(picture);
    const { first, commands } = picture.logTable;
    if (leader?.role !== "leader" || leader.lastLogIndex <= (this.#lastAtSubmit ?? Infinity))
      return;
    // The table has the commands of the newest leader.
    const command =
      leader === shownLeaderIn(picture) ? commands[leader.lastLogIndex - first] : this.#submitted;
    if (command === undefined || command === noOpCommand) return;
    this.#lastAtSubmit = undefined;
    sendOff(command, this.element, leader);
  }

  #receiverIn(picture: PanelPicture | undefined): NodePicture | undefined {
    return (
      picture && (picture.nodes.find(({ id }) => id === this.#receiver) ?? shownLeaderIn(picture))
    );
  }

  #bringBack(): void {
    this.#lastAtSubmit = undefined;
    if (this.#isEdited || this.#submitted === "") return;
    this.element.value = this.#submitted;
    this.#isEdited = true;
  }

  #propose(): void {
    const proposal = suggestNextEntry([...this.#commands, this.#submitted]);
    setAttributes(this.element, { placeholder: proposal });
    if (!this.#isEdited && this.element.value !== proposal) this.element.value = proposal;
  }
}
