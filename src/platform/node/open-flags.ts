import { constants } from "node:fs";

/** Opens a file for reading, but follows no link and waits for no pipe. Windows lacks the last two flags. */
export const openFlags =
  constants.O_RDONLY | (constants.O_NOFOLLOW ?? 0) | (constants.O_NONBLOCK ?? 0);
