/** How a student's laptop differs from the computer on which the other tests run. */
export interface Environment {
  /** The value of `process.platform`. Without it, that of this computer. */
  readonly platform?: NodeJS.Platform;
  /** When the editor learns that a file has changed. */
  readonly fileEvents: "onWrite" | "onClose" | "never";
  /** Listings call every entry a link, and conflict copies appear beside the files. */
  readonly isSynced?: true;
  /** A virus scanner or a sync client holds files for a moment, and others cannot write or even read them meanwhile. */
  readonly holdsFiles?: true;
  /** While the cluster is stopped, Git checks its files out with CRLF. */
  readonly convertsLineEnds?: true;
  /** A sync takes 25 ms and waits for the others. Opening, renaming and `lstat` take 10 ms. */
  readonly hasSlowDisk?: true;
  /** The process stands still now and then, and the wall clock is an hour later afterwards. */
  readonly sleeps?: true;
}

/** These imitate public reports about each system. None of the systems themselves has run. */
export const environments: Readonly<Record<string, Environment>> = {
  plain: { fileEvents: "onWrite" },
  // FSEvents reports an append when the file is closed: notify-rs/notify 240, microsoft/vscode 93277.
  mac: { platform: "darwin", fileEvents: "onClose" },
  // WSL 2 below /mnt/c: microsoft/vscode 114878. Network drives are alike.
  wsl: { fileEvents: "never" },
  // Synced files are reparse points, which libuv's readdir calls links: rust-lang/rust 46484.
  onedrive: { platform: "win32", fileEvents: "onClose", isSynced: true },
  // A reader that does not share writing causes EBUSY: logseq/logseq 7674.
  "held-files": { platform: "win32", fileEvents: "onClose", holdsFiles: true },
  crlf: { platform: "win32", fileEvents: "onClose", convertsLineEnds: true },
  "slow-disk": { platform: "darwin", fileEvents: "onClose", hasSlowDisk: true },
  sleep: { fileEvents: "onWrite", sleeps: true },
};
