import { showNotice } from "./notices.ts";

/** Opens a file. Returns false, and tells the user nothing, if the file is not of its kind. */
export type DroppedFileHandler = (file: File) => boolean | Promise<boolean>;

const handlers: DroppedFileHandler[] = [];

/** Offers each dropped file to `handler`, unless a handler that was added earlier has taken it. */
export function onDroppedFile(handler: DroppedFileHandler): void {
  handlers.push(handler);
}

/** Lets the user drop a file on this document. Otherwise the browser would leave the page to show the file. */
export function acceptDroppedFiles(page: Document): void {
  page.addEventListener("dragover", (event) => {
    if (event.dataTransfer?.types.includes("Files") === true) event.preventDefault();
  });
  page.addEventListener("drop", (event) => {
    const file = event.dataTransfer?.files[0];
    if (file === undefined) return;
    event.preventDefault();
    void openAsDropped(file);
  });
}

/** A phone cannot drop a file, so a file that the user has chosen can take the same way. */
export function openAsDropped(file: File): Promise<unknown> {
  return offerToTakers(file).catch(() =>
    showNotice("error", `${file.name} could not be read.`, []),
  );
}

async function offerToTakers(file: File): Promise<void> {
  for (const handler of handlers) if (await handler(file)) return;
  showNotice("warning", `This page cannot open ${file.name}.`, []);
}
