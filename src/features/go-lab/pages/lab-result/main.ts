import { render } from "lit";
import { connectToHost } from "../../../../views/frame/view/index.ts";
import type { LabResultRequest } from "./decode-request.ts";
import type { LabResultUpdate } from "./protocol.ts";
import { labResultView } from "./view/lab-result-view.ts";

const host = connectToHost<LabResultRequest, LabResultUpdate>();
const main = document.createElement("main");
document.body.append(main);

host.listen((update) => {
  host.saveState({ folder: update.folder });
  render(labResultView(update, host.send), main);
});
