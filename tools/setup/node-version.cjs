/**
 * Prints an error if Node is too old for our tools. Such a Node could not even parse them, so this
 * file runs before them and is written in the syntax of 2009.
 */
var parts = process.versions.node.split(".");
var major = Number(parts[0]);
if (major < 20 || (major === 20 && Number(parts[1]) < 11)) {
  console.error(
    "Raft Lab needs Node 20.11 or later, and this is Node " +
      process.versions.node +
      ". Get a newer one from https://nodejs.org.",
  );
  process.exit(1);
}
