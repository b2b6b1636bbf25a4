import { childAs, codeOf, namedChildren, nodesWithin, type GoNode } from "../lab/go-syntax.ts";
import {
  anyMatches,
  changesVariable,
  goStatementsIn,
  statementsInside,
  withCalled,
} from "../lab/statements.ts";
import { isHandler, type StudentCode } from "../lab/student-code.ts";
import { plainCode, type GoStatement, type StudentFunction } from "../lab/student-function.ts";

interface RequestLiteral {
  /** The statement in which it stands. */
  readonly statement: GoStatement;
  readonly fields: readonly GoStatement[];
}

/** The statements that build a request without one of these fields, although its handler reads the field. */
export function incompleteRequests(wanted: RegExp, code: StudentCode): readonly GoStatement[] {
  return code.functions.filter(isHandler).flatMap((handler) => {
    const [request] = handler.parameters;
    const type = request?.type.replace("*", "") ?? "";
    const read = nodesWithin(handler.node)
      .filter((node) => childAs(node, "operand")?.text === request?.name)
      .map((node) => plainCode(childAs(node, "field")?.text ?? ""))
      // A field that is only printed is in no statement.
      .filter(
        (field) =>
          wanted.test(field) && handler.statements.some(({ words }) => words.includes(`.${field}`)),
      );
    const all = literalsOf(type, code);
    return all
      .filter((literal) => !isTemplate(literal, all, type))
      .filter((literal) => read.some((field) => isMissing(field, literal, all, handler, code)))
      .map(({ statement }) => statement);
  });
}

/** The literals of a type that give at least one field a value. */
function literalsOf(type: string, code: StudentCode): readonly RequestLiteral[] {
  const isLiteral = (node: GoNode) =>
    node.type === "composite_literal" && codeOf(childAs(node, "type")) === type;
  return code.functions.flatMap(({ node, statements }) =>
    nodesWithin(node)
      .filter(isLiteral)
      .flatMap((literal) => {
        const elements = namedChildren(childAs(literal, "body"));
        const fields = statements.filter((each) => elements.includes(each.node));
        const statement = statements.findLast((each) => {
          return each.node.start <= literal.start && literal.end <= each.node.end;
        });
        return statement === undefined || fields.length === 0 ? [] : { statement, fields };
      }),
  );
}

/** Whether another request copies its fields from this one, which then is not the one that is sent. */
function isTemplate(
  literal: RequestLiteral,
  all: readonly RequestLiteral[],
  type: string,
): boolean {
  return all.some(({ statement: { owner }, fields }) => {
    const taken = owner.parameters.filter((each) => each.type.replace("*", "") === type);
    const names = taken.map(({ name }) => plainCode(name));
    if (owner === literal.statement.owner) names.push(literal.statement.target);
    return (
      fields !== literal.fields &&
      fields.some(({ target, value }) => names.some((name) => value === `${name}.${target}`))
    );
  });
}

function isMissing(
  field: string,
  literal: RequestLiteral,
  all: readonly RequestLiteral[],
  handler: StudentFunction,
  code: StudentCode,
): boolean {
  const has = ({ fields }: RequestLiteral, name: RegExp | string) =>
    fields.some(({ target }) => (typeof name === "string" ? target === name : name.test(target)));
  if (has(literal, field)) return false;
  const isSentElsewhere = all.some((other) => has(other, field));
  // It is enough that the heartbeats carry the commit index.
  const mayWait = field.startsWith("leadercommit") && has(literal, "entries");
  if (mayWait && goStatementsIn(code).some(({ target }) => target.endsWith(field))) return false;
  // A heartbeat needs only its term if the handler is done with it early.
  const isHeartbeat = !has(literal, /^entries|^leadercommit/) && has(literal, /^(?:leader)?term$/);
  const endsEarly = endsHeartbeatEarly(handler) || isMarkedAsHeartbeat(literal, handler);
  if (isHeartbeat && isSentElsewhere && endsEarly) return false;
  const { owner } = literal.statement;
  const near = [owner, ...code.callersOf(owner)].flatMap(({ statements }) => statements);
  const isSetLater = withCalled(near, code).some((each) => {
    return !/^(?:rf|reply)\./.test(each.words) && changesVariable(each, `.${field}`);
  });
  return !isSetLater;
}

/** Whether the handler returns for a heartbeat before it looks at PrevLogIndex. */
function endsHeartbeatEarly({ statements }: StudentFunction): boolean {
  const first = statements.find(({ words }) => {
    return /^if.{0,60}(?:entries\)==0|entries==nil|heartbeat)|prevlog/.test(words);
  });
  if (first === undefined || first.words.includes("prevlog")) return false;
  const inside = statementsInside(first);
  return anyMatches(inside, /^return\b/) && !anyMatches(inside, /prevlog/);
}

/** Whether the request has -1 in a field, and the handler returns when it sees that. */
function isMarkedAsHeartbeat({ fields }: RequestLiteral, { statements }: StudentFunction): boolean {
  const marks = fields.filter(({ value }) => value === "-1");
  return statements
    .filter(({ words }) => marks.some(({ target }) => words.endsWith(`.${target}==-1{`)))
    .some((head) => statementsInside(head).some(({ node }) => node.type === "return_statement"));
}
