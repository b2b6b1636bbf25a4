/**
 * The styles of a report in HTML. They fit browser windows of any width, light and dark themes, and A4 paper
 * without colours. Pictures keep their white background.
 */
export const reportCss = `
:root {
  color-scheme: light dark;
  --text: #1b1f24;
  --quiet: #57606a;
  --line: #c9d1d9;
  --mark: #f1f4f8;
  --page: #ffffff;
  --accent: #0b4f9e;
}
@media screen and (prefers-color-scheme: dark) {
  :root {
    --text: #e6e9ed;
    --quiet: #a9b3be;
    --line: #434b55;
    --mark: #262c34;
    --page: #181b20;
    --accent: #8cbcf5;
  }
}
* { box-sizing: border-box; }
html { background: var(--page); }
body {
  margin: 0;
  padding: 0;
  color: var(--text);
  background: var(--page);
  font: 16px/1.5 system-ui, "Segoe UI", Roboto, "Helvetica Neue", Arial, sans-serif;
  overflow-wrap: break-word;
}
main { max-width: 46rem; margin: 0 auto; padding: 2rem 1.25rem 4rem; }
h1 { font-size: 1.9rem; line-height: 1.2; margin: 0 0 1rem; }
h2 {
  font-size: 1.3rem;
  line-height: 1.3;
  margin: 2.5rem 0 0.75rem;
  padding-top: 0.75rem;
  border-top: 1px solid var(--line);
}
h3 { font: 600 1rem/1.4 ui-monospace, "Cascadia Mono", Menlo, Consolas, monospace; margin: 1.5rem 0 0; }
h3.part { font-family: inherit; }
p { margin: 0.5rem 0 1rem; }
ul, ol { margin: 0.5rem 0 1rem; padding-left: 1.4rem; }
li { margin: 0.25rem 0; }
dl { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(11rem, 100%), 1fr)); gap: 0.5rem 1.5rem; margin: 0; }
dt { color: var(--quiet); }
dd { margin: 0; }
.typed { min-height: 1.6em; border-bottom: 1px solid var(--quiet); white-space: pre-wrap; overflow-wrap: anywhere; unicode-bidi: plaintext; }
.typed img { max-width: 100%; }
.typed:empty::before { content: "\\200b"; }
.typed:focus-visible, .wide:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
.hint { color: var(--quiet); font-size: 0.875rem; margin: 0.75rem 0 0; }
.warning { margin: 0 0 1.25rem; padding: 0.6rem 0.9rem; border: 2px solid var(--accent); background: var(--mark); font-weight: 600; }
.appendix { margin-top: 4rem; }
.summary { margin: 1.25rem 0 0; }
.questions > li { margin: 0 0 1.25rem; }
.questions > li > p { margin: 0 0 0.25rem; font-weight: 600; }
.questions .typed {
  min-height: 5.5rem;
  padding: 0.25rem 0.5rem;
  border: 1px solid var(--quiet);
  border-radius: 4px;
}
figure { margin: 1.25rem 0 1.75rem; }
figure .wide { background: #ffffff; border: 1px solid var(--line); border-radius: 4px; padding: 0.5rem; }
figure img { display: block; margin: 0 auto; max-width: 100%; height: auto; }
figcaption { margin-top: 0.5rem; font-size: 0.9375rem; }
.wide { overflow-x: auto; }
table { width: 100%; border-collapse: collapse; margin: 0.75rem 0 1.5rem; font-size: 0.875rem; line-height: 1.45; }
caption { text-align: left; font-weight: 600; font-size: 0.9375rem; padding-bottom: 0.35rem; }
th, td { text-align: left; vertical-align: top; padding: 0.25rem 1rem 0.25rem 0; border-bottom: 1px solid var(--line); }
th { font-weight: 600; color: var(--quiet); border-bottom-color: var(--quiet); }
th:last-child, td:last-child { padding-right: 0; }
tr > .number:first-child { width: 1%; }
.number { text-align: right; font-variant-numeric: tabular-nums; white-space: nowrap; }
td.code { font: 0.8125rem/1.5 ui-monospace, "Cascadia Mono", Menlo, Consolas, monospace; overflow-wrap: anywhere; unicode-bidi: isolate; }
.account td { padding-top: 0.1rem; padding-bottom: 0.1rem; border-bottom: 0; white-space: nowrap; }
.account td.code { white-space: normal; width: 99%; min-width: 14rem; }
.account .sign { padding-right: 0.4rem; width: 1.2rem; font-size: 0.7rem; line-height: 1.8; }
.account .important td { background: var(--mark); }
.account .important td.code { font-weight: 600; }
.gap td { color: var(--quiet); font-style: italic; }
.output { table-layout: fixed; font-size: 0.75rem; line-height: 1.35; }
.output th { color: var(--text); font-size: 0.875rem; }
.output th, .output td { padding: 0.25rem 0.4rem; border-left: 1px solid var(--line); }
.output th:first-child, .output td:first-child { padding-left: 0; border-left: 0; }
.output p { margin: 0.1rem 0; overflow-wrap: anywhere; }
.output .line { padding-left: 0.9em; text-indent: -0.9em; }
.output .time { color: var(--quiet); font-variant-numeric: tabular-nums; }
.output .standing { margin-top: 0.35rem; padding: 0 0.25rem; background: var(--mark); color: var(--quiet); }
p.gap { color: var(--quiet); font-style: italic; }
.stored { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 18rem), 1fr)); gap: 0.6rem; align-items: start; }
.file { border: 1px solid var(--line); border-radius: 4px; padding-bottom: 0.3rem; }
.file h4, .file p { margin: 0; padding: 0 0.5rem; font: 0.75rem/1.5 ui-monospace, "Cascadia Mono", Menlo, Consolas, monospace; overflow-wrap: anywhere; }
.file h4 { display: flex; justify-content: space-between; gap: 0.5rem; margin-bottom: 0.3rem; padding-block: 0.2rem; background: var(--mark); font-weight: 600; }
.file h4 + h4 { margin-top: -0.3rem; padding-top: 0; }
.file h4 span { flex: none; color: var(--quiet); font-weight: 400; }
.file .different { font-weight: 700; }
/* Reports of release 0.2.0 show the files in a table. */
.files .different td { border-left: 1px solid var(--line); padding-left: 0.5rem; }
.files .different td:first-child { border-left: 0; padding-left: 0; }
@media screen and (max-width: 40rem) {
  th, td { padding-right: 0.6rem; }
  th.number { white-space: normal; }
  .output { min-width: 34rem; }
  .account td { padding-right: 0.5rem; font-size: 0.75rem; }
  .account td.code { min-width: 9rem; width: auto; }
  figure img { max-width: none; }
  figure img[width="440"] { max-width: 100%; }
}
@page { size: A4; margin: 18mm 17mm 20mm; @bottom-right { content: counter(page) " / " counter(pages); font: 9pt system-ui, sans-serif; } }
@media print {
  body { font-size: 10pt; line-height: 1.4; }
  main { max-width: none; padding: 0; }
  h1 { font-size: 20pt; }
  h2 { font-size: 13pt; margin: 4.5mm 0 1.5mm; padding-top: 2mm; }
  p, ul { margin: 1mm 0 2.5mm; }
  figure { margin: 2mm 0 3mm; }
  figure .wide { padding: 1mm; }
  figcaption { margin-top: 1.5mm; }
  table { font-size: 9pt; }
  td.code { font-size: 8.5pt; }
  .hint { display: none; }
  .typed:focus-visible, .wide:focus-visible { outline: none; }
  .typed { caret-color: transparent; }
  .questions .typed:not(:empty) { min-height: 0; }
  .output { font-size: 8pt; }
  .stored { gap: 2mm; }
  .file h4, .file p { font-size: 8pt; line-height: 1.35; }
  .wide { overflow: visible; }
  .appendix { margin: 0; break-before: page; }
  /* A small ring has its caption beside it, so that two elections fit on a page. */
  figure:has(img[width="440"]) { display: grid; grid-template-columns: 84mm 1fr; gap: 5mm; align-items: center; }
  h3 { margin-top: 3mm; font-size: 10pt; }
  caption, figcaption { font-size: 9.5pt; }
  .output th { font-size: 8.5pt; }
  .questions > li { margin-bottom: 3mm; }
  th, td { padding-block: 0.6mm; }
  .wide table { margin: 2mm 0 3mm; }
  h2, h3, caption { break-after: avoid; }
  h3 + p { break-after: avoid; }
  figure, tr, li, dl, .file { break-inside: avoid; }
  h2 + p { break-inside: avoid; }
  h2 + p:not(:last-child) { break-after: avoid; }
  tr:nth-child(-n + 2):not(:last-child) { break-after: avoid; }
  tr:nth-last-child(-n + 3):not(:first-child) { break-before: avoid; }
  thead { display: table-header-group; break-after: avoid; }
  /* Few rows stay together. */
  table:not(:has(tr:nth-child(8))) { break-inside: avoid; }
  p { orphans: 3; widows: 3; }
  .important td, .standing, .file h4 { print-color-adjust: exact; }
}
`;
