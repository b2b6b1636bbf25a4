import type { ProjectFile } from "./project-files.ts";

/** A protocol that we cannot relay. The code uses it if it has `sign`, and nothing that fits `unless`. */
const otherProtocols = [
  {
    sign: /\brpc\.(?:Dial|NewClient)/,
    unless: /\bhttp\.(?:Post|Get|NewRequest|Client)|\bgrpc\.|init_ok|maelstrom/,
    text: "The nodes seem to call each other with Go's net/rpc. Raft Lab does not support net/rpc, so it cannot test this program unchanged.",
  },
  {
    sign: /\bsendto\(|\bdgram\b|\bListenUDP\(|\bUdpSocket\b|\bDatagramSocket\b/,
    unless: /hello|FFFF|\bhttp\b|grpc|xmlrpc|init_ok|maelstrom|raftos/i,
    text: "The nodes seem to send UDP straight to each other. The wire udp is only the protocol of Northeastern's course, so Raft Lab cannot test this program unchanged.",
  },
] as const;

/** Says that a program's nodes talk in a protocol which no wire carries. Undefined if its code does not show that. */
export function otherProtocolOf(code: readonly ProjectFile[]): string | undefined {
  const has = (pattern: RegExp) => code.some(({ text }) => pattern.test(text));
  return otherProtocols.find(({ sign, unless }) => has(sign) && !has(unless))?.text;
}
