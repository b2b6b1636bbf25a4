/**
 * Prints an error if Node is too old for our tools. Such a Node could not even parse them, so this
 * file runs before them and is written in the syntax of 2009.
 */
if (parseInt(process.versions.node, 10) < 26) {
  console.error(
    "Raft Lab needs Node 26 or newer from https://nodejs.org, but this is Node " +
      process.versions.node +
      ".",
  );
  process.exit(1);
}
