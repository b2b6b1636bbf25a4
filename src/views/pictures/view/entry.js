// The views of the panel are checked with the types of a browser, but the code that draws pictures
// is not. So entry.d.ts describes what that code gets from here.
export { drawPicture } from "./draw.ts";
