import { render } from "lit";
import { connectToHost } from "../frame/view/index.ts";
import type { AnswerRequest } from "./decode-request.ts";
import type { AnswerUpdate } from "./protocol.ts";
import { labAnswerView } from "./view/answer-view.ts";

const host = connectToHost<AnswerRequest, AnswerUpdate>();
const main = document.createElement("main");
document.body.append(main);

host.listen((update) => {
  host.saveState({ folder: update.folder });
  render(labAnswerView(update, host.send), main);
});
