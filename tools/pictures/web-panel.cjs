// The panel's script in the web page. In a thread, it draws a picture: that needs the same views, and the
// page should hold them once.
/* oxlint-disable import/no-unassigned-import -- only `require` runs a module at once, and on a condition */
if ("document" in globalThis) require("../../src/views/panel/main.ts");
else require("../../src/hosts/web/pictures/drawing-worker.ts");
