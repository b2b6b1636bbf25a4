/** A message, taken apart into the text that a print call fixes and the values that it fills in. */
export interface LineShape {
  /** The text before each value, and after the last one. */
  readonly texts: readonly string[];
  /** Numbers, addresses and ids. A list or a struct has no use for us, and is the empty text. */
  readonly values: readonly string[];
}

/** The rest of a message counts as one value after this many values or characters. */
const maxValues = 16;
const maxCharacters = 240;

/** The forms of values. If several begin at the same position, the first of them counts. */
const valueForms: readonly RegExp[] = [
  /\d{1,3}(?:\.\d{1,3}){3}(?::\d{2,5})?/g,
  /\blocalhost:\d{2,5}/g,
  /\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/g,
  /\b0x[\da-f]{1,16}\b/g,
  /\b(?=[a-f]{0,31}\d)(?=\d{0,31}[a-f])[\da-f]{6,32}\b/g,
  /\d\d:\d\d:\d\d(?:[.,]\d{1,9})?/g,
  // A clock may lack the hours or the seconds.
  /(?<![\w:])\d\d:[0-5]\d(?:[.,]\d{1,9})?(?![\d:])/g,
  /(?<!\d)\d{1,10}(?:\.\d{1,9})?[nµum]?s\b/g,
  /(?:(?<![\p{L}\d\])-])-)?\d{1,20}(?:\.\d{1,20})?/gu,
  // A node may be named by a letter: `node-b`, `Server C`.
  /(?<=(?:[Nn]ode|[Ss]erver|[Pp]eer|[Rr]eplica)[ _-]?)[A-H](?![A-Za-z\d])/g,
  /(?<=(?:[Nn]ode|[Ss]erver|[Pp]eer|[Rr]eplica)[_-])[a-h](?![A-Za-z\d])/g,
  /[[{]/g,
];

const word = /(?<!\p{L})\p{L}{1,40}(?!\p{L})/gu;

/**
 * Returns a function that finds the first value at or after a position. Call it with growing positions: then
 * each form searches the message only once.
 */
function valuesIn(message: string, names: readonly string[]) {
  const forms = names.length === 0 ? valueForms : [word, ...valueForms];
  const search = (form: RegExp, from: number): RegExpExecArray | null => {
    form.lastIndex = from;
    let found = form.exec(message);
    if (form !== word) return found;
    while (found !== null && !names.includes(found[0])) found = form.exec(message);
    return found;
  };
  const next = forms.map((form) => ({ form, found: search(form, 0) }));
  return (from: number): RegExpExecArray | null => {
    let first: RegExpExecArray | null = null;
    for (const each of next) {
      if (each.found !== null && each.found.index < from) each.found = search(each.form, from);
      if (each.found !== null && each.found.index < (first?.index ?? Infinity)) first = each.found;
    }
    return first;
  };
}

/** `names` are the nodes whose names have only letters. They count as values, too. */
export function lineShapeOf(message: string, names: readonly string[] = []): LineShape {
  const texts: string[] = [];
  const values: string[] = [];
  const valueAfter = valuesIn(message, names);
  let [from, searched] = [0, 0];
  for (let found = valueAfter(0); found !== null; found = valueAfter(searched)) {
    if (values.length === maxValues || found.index > maxCharacters) {
      return cut(texts, values, message.slice(from, found.index));
    }
    const isBracket = found[0] === "[" || found[0] === "{";
    searched = found.index + found[0].length;
    const end = isBracket ? endOfList(message, found.index) : searched;
    if (end === null) continue;
    texts.push(message.slice(from, found.index));
    values.push(isBracket ? "" : found[0]);
    from = searched = end;
  }
  const rest = message.slice(from);
  return rest.length > maxCharacters
    ? cut(texts, values, rest)
    : { texts: [...texts, rest], values };
}

function cut(texts: readonly string[], values: readonly string[], rest: string): LineShape {
  return { texts: [...texts, rest.slice(0, 60), ""], values: [...values, ""] };
}

/**
 * Where the list ends that opens here; null if the brackets hold something else, such as `[2]` or
 * `{Node 2}`. Lists differ in length, so each length would otherwise make a shape of its own.
 */
function endOfList(message: string, start: number): number | null {
  const begins = message.slice(start, start + 24);
  const isNested = /^(?:\[[[{\]"']|\{[[{}"'])/.test(begins);
  // At the start of a message, `[2 7]` is likely a node and its term.
  if (!isNested && (start === 0 || !/^[[{]-?\d{1,18},? [\d<[{tf-]/.test(begins))) return null;
  let depth = 0;
  for (let at = start; at < message.length; at++) {
    if ("[{".includes(message.charAt(at))) depth++;
    else if ("]}".includes(message.charAt(at)) && --depth === 0) return at + 1;
  }
  return message.length;
}
