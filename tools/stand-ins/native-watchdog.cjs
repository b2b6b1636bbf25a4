/**
 * Replaces @vscode/native-watchdog, native code that ends a process when its parent is gone. Here
 * tools/start/guard.mjs does this.
 */
exports.start = () => {};
exports.exit = (/** @type {number | undefined} */ code) => process.exit(code ?? 0);
