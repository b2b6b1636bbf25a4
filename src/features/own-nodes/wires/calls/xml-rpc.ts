import { Parser } from "htmlparser2";

export interface XmlRpcMessage {
  /** Missing in a reply. */
  readonly method: string | undefined;
  /** The list of a call's arguments, or the one result of a reply. */
  readonly values: unknown;
  readonly isFault: boolean;
}

interface Element {
  readonly tag: string;
  text: string;
  readonly children: Element[];
}

const depthLimit = 80;

/** Reads a call or a reply of XML-RPC, which Python's standard library has. Undefined for any other text. */
export function readXmlRpc(text: string): XmlRpcMessage | undefined {
  if (!/<method(?:Call|Response)>/.test(text.slice(0, 200))) return undefined;
  const top = elementsIn(text);
  if (top === undefined) return undefined;
  const method = childOf(top, "methodName")?.text;
  const fault = childOf(top, "fault");
  const holders = fault === undefined ? (childOf(top, "params")?.children ?? []) : [fault];
  const values = holders.map((holder) => valueIn(childOf(holder, "value")));
  return {
    method,
    values: method === undefined ? values[0] : values,
    isFault: fault !== undefined,
  };
}

/** The body of a call with these arguments. */
export function xmlRpcCall(method: string, values: readonly unknown[]): string {
  const params = values.map((value) => `<param>${xmlOf(value)}</param>`).join("");
  return `<?xml version="1.0"?><methodCall><methodName>${escapedXml(method)}</methodName><params>${params}</params></methodCall>`;
}

function xmlOf(value: unknown): string {
  const typed = (tag: string, inner: string) => `<value><${tag}>${inner}</${tag}></value>`;
  if (typeof value === "string") return typed("string", escapedXml(value));
  if (typeof value === "boolean") return typed("boolean", value ? "1" : "0");
  if (typeof value === "number")
    return typed(Number.isInteger(value) ? "int" : "double", `${value}`);
  if (Array.isArray(value)) return typed("array", `<data>${value.map(xmlOf).join("")}</data>`);
  if (typeof value !== "object" || value === null) return "<value><nil/></value>";
  const members = Object.entries(value).map(
    ([name, inner]) => `<member><name>${escapedXml(name)}</name>${xmlOf(inner)}</member>`,
  );
  return typed("struct", members.join(""));
}

function escapedXml(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
}

function elementsIn(text: string): Element | undefined {
  const document: Element = { tag: "", text: "", children: [] };
  const open = [document];
  const parser = new Parser(
    {
      onopentagname(tag) {
        const element = { tag, text: "", children: [] };
        open.at(-1)?.children.push(element);
        if (open.push(element) > depthLimit) parser.pause();
      },
      ontext(piece) {
        (open.at(-1) ?? document).text += piece;
      },
      onclosetag: () => void open.pop(),
    },
    { xmlMode: true },
  );
  parser.write(text);
  // An element is still open if the text is cut off, or too deep.
  return open.length === 1 ? document.children[0] : undefined;
}

function childOf(element: Element | undefined, tag: string): Element | undefined {
  return element?.children.find((child) => child.tag === tag);
}

function valueIn(value: Element | undefined): unknown {
  const typed = value?.children[0];
  if (typed === undefined) return value?.text ?? null;
  if (["int", "i4", "i8", "double"].includes(typed.tag)) return Number(typed.text);
  if (typed.tag === "boolean") return typed.text.trim() === "1";
  if (typed.tag === "nil") return null;
  if (typed.tag === "array") return (childOf(typed, "data")?.children ?? []).map(valueIn);
  if (typed.tag !== "struct") return typed.text;
  return Object.fromEntries(
    typed.children.map((member) => [
      childOf(member, "name")?.text ?? "",
      valueIn(childOf(member, "value")),
    ]),
  );
}
