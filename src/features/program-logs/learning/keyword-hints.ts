/**
 * What the words of a line suggest, in many languages. These words are too vague for reading a log: a
 * suggestion is tested against the log, and the user confirms it.
 */
export type SuggestedMeaning =
  | "leads"
  | "actsAsLeader"
  | "stands"
  | "follows"
  | "denies"
  | "unknown";

const leader =
  /l[eií]a?der|ldr|\bmaster|primary|\bchef|führer|leiter|\bcapo\b|лидер|лідер|领导|領導|主节点|リーダ|리더|lãnh đạo|pemimpin/;
const candidate = /[ck]andida|кандидат|候选|候選|候補|후보|\baday|ứng/;
const follower = /follower|seguidor|suiveur|ведом|последоват|фолловер|跟随|追随|フォロワ|팔로워/;
const change =
  /bec[oa]m|\bturn|conver|transi|transf|switch|chang|promot|\bnow\b|\bnew\b|\bset\b|enter|assum|\bi ?'?a?m\b|(?:[-=]>|→)(?= ?(?:lead|cand|foll))|成为|成為|变|變|转|晋升|(?<![更重最])新|стал|станов|теперь|ahora|agora|torn|nuevo|novo|\bsoy\b|\bsou\b|devien|devenu|divent|wird|wurde|jetzt|にな|昇格|되었|됨|승격|oldu|trở thành|menjadi|zosta/;
const victory =
  /\bw[oi]ns?\b|(?<!s)elected|victor|当选|當選|当選|選出|赢得|胜选|[选竞][举选]成功|избран|выиграл|побед|elegido|eleito|eletto|élu|gewählt|gewonnen|\bgan[óoé]|vence|당선|선출|seçildi/;
const denial =
  /\bnot\b|n't|\bno\b|cannot|fail|\blos[te]|reject|refus|den[iy]|ignor|already|other|false|不|未|没|失败|拒绝|(?:^| )не |nicht|\bpas\b|não/;
const stepsDown = /step\w{0,4} ?down|demot|no longer|resign|退位|下台|降级/;
const election =
  /election|elecci|eleiç|élection|elezion|wahl|выбор|选举|選舉|竞选|参选|選挙|선거|seçim|campaign/;
const begins = /start|begin|\bnew\b|kick|initia|attempt|inici|comen|lance|нач|开始|发起|開始|시작/;
const sends = /send|sent|broadcast|envi|отправ|发送|广播/;
const beat = /heart ?beat|append ?entr|\bae\b|\bhb\b|latido|心跳/;
/** The role stands beside the node: `[Leader 2]`, `[S2 Leader T3]` or `p2(L,3)`. */
const leaderInFront =
  /^[[(<]leader\b|^[^#]{0,12}(?:#[^#]{0,4})?#[([ |:,]{1,2}(?:l[,)\] |:]|leader[,)\]|])/;
const receives = /rec[ei]{0,2}v|\bgot\b|\bfrom\b|repl[yi]|respon|收到/;

/** `texts` are the fixed texts of a line. */
export function suggestMeaning(texts: readonly string[]): SuggestedMeaning {
  const words = wordsOf(texts.join("#"));
  if (/\btry|\bif\b|\bnot (?:step|bec)/.test(words)) return "denies";
  if (stepsDown.test(words)) return "follows";
  const role = roleAfterChange(words);
  if (role === "follows") return role;
  // A reason may follow, and deny something else: "starts an election, no heartbeat came".
  if (role === "stands" || (election.test(words) && begins.test(words) && !victory.test(words))) {
    return /reset|timer (?:start|begin)|pre ?vote/.test(words) ? "unknown" : "stands";
  }
  if (denial.test(words)) return "denies";
  if (victory.test(words) || role === "leads") return "leads";
  if (leaderInFront.test(words)) return "actsAsLeader";
  if (receives.test(words)) return "unknown";
  return sendsBeat(words) || /\bis (?:the |a )?leader/.test(words) ? "actsAsLeader" : "unknown";
}

/** The role that a line names last, if the line tells of a change: `candidate -> leader`. */
function roleAfterChange(words: string): SuggestedMeaning | null {
  const roles = [
    ["leads", leader],
    ["stands", candidate],
    ["follows", follower],
  ] as const;
  const at = words.search(change);
  if (at === -1) return null;
  // In "becomes leader, was candidate" the first role counts, and in "changes from candidate to leader" the last.
  const after = words.slice(at).replace(/\bfrom [a-z]{1,12}|从.{1,12}?[变转]/, "");
  const arrow = after.search(/(?:[-=]>|→| to) ?(?:lead|cand|foll)/);
  const near = after.slice(Math.max(arrow, 0)).slice(0, 36);
  // In Japanese, Korean and Turkish the verb comes last, and so it does in "leader changed".
  for (const part of [near, words.slice(Math.max(at - 12, 0), at)]) {
    const [first] = roles
      .map(([says, pattern]) => ({ says, at: part.search(pattern) }))
      .filter((each) => each.at !== -1)
      .toSorted((one, other) => one.at - other.at);
    if (first !== undefined) return first.says;
  }
  return null;
}

/** True if the words say that their subject takes on a role. */
export function describesRoleChange(text: string): boolean {
  return /bec[oa]m|conver|\bturn|promot|\bw[oi]n|\bam\b|成为|变|当选|стал|torn|devien|devenu|wird/.test(
    wordsOf(text),
  );
}

/** What the text before a value says about the value. */
export type ValueLabel = "node" | "leader" | "other" | "term" | "amount" | "none";

export function valueLabelOf(before: string): ValueLabel {
  const words = wordsOf(before.slice(-40).replace(/[a-z]{1,5}:\/\/$/, "")).replace(
    /(?: is| of)?[\s:=#[({<'"：为是-]{0,8}$/,
    "",
  );
  if (/(?:last|prev|log|old|entry|included|snapshot)\w{0,4} ?t(?:erm)?$/.test(words))
    return "amount";
  if (termWord.test(words)) return "term";
  if (amountWord.test(words)) return "amount";
  if (otherWord.test(words)) return "other";
  if (leader.test(words.replace(/ id$/, "").slice(-7))) return "leader";
  if (nodeWord.test(words)) return "node";
  return /index|commit/.test(words) ? "amount" : "none";
}

const termWord =
  /(?:term[eo]?|(?<![a-z])c?t|epoch|[eé]poca|round|ronda|mandato?|término|amtszeit|терм[ае]?|срок[ае]?|任期号?|ターム|임기|dönem)$/;
const amountWord =
  /(?:index|idx|votes?|count|len|length|size|commit|applied|logs?|entries|peers|total|port|time|timeout|cmd|command|索引|票数|\/)$/;
const otherWord = /(?:\b(?:to|from|for|by)|[-=]>|<-|给|向|来自) ?(?:s|n|p|node|server|peer)?$/;
const nodeWord =
  /(?:node|server|peer|raft|replica|member|candidate|follower|nodo|knoten|узел|сервер|节点|服务器|实例|ノード|노드|(?<![a-z])(?:[snpr]|id|me|rf))$/;

/** Small letters, with the words of `becomeLeader` and `become_leader` apart. */
function wordsOf(text: string): string {
  return text
    .replaceAll(/(?<=[a-z])(?=[A-Z])|_/g, " ")
    .replaceAll(/\s+/g, " ")
    .toLowerCase();
}

/** True if a word for a heartbeat follows soon after a word for sending. */
function sendsBeat(words: string): boolean {
  const at = words.search(sends);
  return at !== -1 && beat.test(words.slice(at, at + 50));
}
