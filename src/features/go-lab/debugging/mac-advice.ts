/** Delve has two wordings for a missing `debugserver`. */
const withoutTools = /debugserver or lldb-server not found|: backend unavailable/;

/** `debugserver` ends at once if it may not debug. It does not tell Delve why, so the advice is a guess. */
const refused = /stub exited while (?:waiting for connection|attempting to connect)/;

/**
 * An error of Delve, with the commands that help if a Mac is not set up for debugging. Only there does Delve
 * work through Apple's `debugserver`. The commands are those of Delve's guide to its installation.
 */
export function withMacAdvice(error: string): string {
  if (withoutTools.test(error)) {
    return `${error}. On a Mac, Delve needs Xcode's command line tools. Install them in a terminal with: xcode-select --install`;
  }
  if (refused.test(error)) {
    return `${error}. On a Mac, this often means that developer mode is off. Turn it on in a terminal with "sudo /usr/sbin/DevToolsSecurity -enable". If that is not enough, also run "sudo dscl . append /Groups/_developer GroupMembership $USER".`;
  }
  return error;
}
