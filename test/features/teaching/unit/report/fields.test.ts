import assert from "node:assert/strict";
import { test } from "node:test";
import { fieldHtml } from "../../../../../src/features/teaching/report/page/fields.ts";
import { typedIn } from "../../../../../src/features/teaching/report/index.ts";
import {
  sanitizeReportBody,
  sanitizeReportPage,
} from "../../../../../src/features/teaching/report/node/index.ts";
import { hostileReport, releasedReport as released } from "../../support/sample-reports.ts";

/** The report with this HTML in the field of its first answer. */
function answered(html: string): string {
  const at = released.indexOf("</div></li>");
  return released.slice(0, at) + html + released.slice(at);
}

test("a report lists its name and every question, also the open ones", () => {
  const { name, answers } = typedIn(released) ?? assert.fail();
  assert.equal(name, "Ann");
  assert(answers.length > 2 && answers.every(({ answer }) => answer === ""));
  assert(
    answers.some(({ question }) => question === "Why does each node store its term and its vote?"),
  );
});

test("an answer is read as a browser or a person has written it into the file", () => {
  const cases = {
    "one<div>two</div><div><br></div><div>three</div>": "one\ntwo\n\nthree",
    "\r\n  one\r\ntwo<br>three\r\n": "one\ntwo\nthree",
    "<b>a</b> &lt; b &amp;&amp; c < d &#x1F600;&#39; &unknown;": "a < b && c < d 😀' &unknown;",
    "<ul><li>one</li><li>two</li></ul>": "one\ntwo",
    "a<!-- </div> --><script>'</div>'</script>b": "ab",
    "<div>never closed": "never closed",
  };
  const count = typedIn(released)?.answers.length;
  for (const [html, text] of Object.entries(cases)) {
    const { answers } = typedIn(answered(html)) ?? assert.fail(html);
    assert.deepEqual([answers[0]?.answer, answers.length], [text, count], html);
  }
});

test("other HTML is no report", () => {
  const others = ["", "<h1>Raft lab report</h1>", '<div class="typed" role="textbox">Ann</div>'];
  for (const html of [...others, "<a ".repeat(100_000), '<a b="'.repeat(100_000)]) {
    assert.equal(typedIn(html), null, html.slice(0, 50));
  }
});

test("of somebody's report only what can neither run nor load anything is shown", () => {
  const hostile = hostileReport("http://127.0.0.1:1");
  for (const html of [sanitizeReportBody(hostile), sanitizeReportPage(hostile)]) {
    const body = html.slice(html.indexOf("<main>")).replace(/aria-label="[^"]*"/g, "");
    assert.doesNotMatch(body, /<(?:script|style|link|meta|iframe|svg|object|form|a)\b/i);
    assert.doesNotMatch(body, /<[^>]*(?:127\.0\.0\.1:1|\son\w+=|style=|contenteditable)/i);
    assert.match(body, /<img src="data:image\/svg\+xml;base64,/);
    assert.deepEqual(typedIn(html), typedIn(released));
  }
});

test("a browser cannot type into a field, because it could not save the text", () => {
  assert.doesNotMatch(fieldHtml("Name", "Ann"), /contenteditable/);
});
