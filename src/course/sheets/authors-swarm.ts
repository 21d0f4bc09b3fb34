/**
 * Collects the join tokens, addresses and ids of the swarm on which a lab sheet (an imported tutorial) was written, so
 * that `fill-in.ts` can replace them with those of the simulated swarm.
 */
import { isInit, isJoin, MAX_EXAMINED_LENGTH, sshHostOf } from './command-shapes.ts';
import type { Segment } from './read-code.ts';
import type { AuthorsSwarm, Role } from './sheet.ts';

/** Matches an IPv4 address, also a masked one such as `192.168.x.x`, but not a subnet such as `10.0.0.0/24`. */
export const ADDRESS = /(?<![\w.])\d{1,3}(?:\.(?:\d{1,3}|[xX]{1,3})){3}(?!\w|\.\d|\/\d\d?\b)/g;
export const TOKEN = /SWMTKN-(?:[\w.…*-]|<[\w -]{1,40}>)*/g;
/** Ids are abbreviated, so they are compared by this many characters. */
export const ID_PREFIX = 3;

/** Returns the role of each join token, as far as Docker's output in the sheet shows it. */
export function tokenRoles(segments: readonly Segment[]): Map<string, Role> {
  const roles = new Map<string, Role>();
  const text = segments.map((segment) => segment.text).join('\n');
  const printed = new RegExp(`To add a (worker|manager) to this swarm, run the[^S]{0,100}(${TOKEN.source})`, 'g');
  const joined = new RegExp(`(?<![\\w.…*>-])(${TOKEN.source})\\s[^S]{0,100}joined a swarm as a (worker|manager)`, 'g');
  const pairs = [
    ...[...text.matchAll(printed)].map(([, role, token]) => [token, role]),
    ...[...text.matchAll(joined)].map((match) => match.slice(1)),
  ];
  for (const [token, role] of pairs) if (role === 'worker') roles.set(token!, 'Worker');
  // An abbreviated token can stand for both roles.
  const workerTokens = new Set(roles.keys());
  for (const [token = '', role] of pairs)
    if (role === 'manager' && workerTokens.has(token)) roles.delete(token);
    else if (role === 'manager') roles.set(token, 'Manager');
  return roles;
}

/**
 * Maps addresses to hosts. The first clue for an address wins: `--advertise-addr` or `--listen-addr` in an init or
 * join, then `ADDRESS:2377` (the leader), then a line of text with one address and one host.
 */
export function hostAddresses(
  body: string,
  segments: readonly Segment[],
  hosts: readonly string[],
  daemons: ReadonlyMap<string, string>,
): Map<string, string> {
  const owners = new Map<string, string>();
  const addAddress = (text: string | undefined, host: string): void => {
    const address = text?.match(ADDRESS)?.[0];
    if (address && !/^(127|0)\./.test(address) && !owners.has(address)) owners.set(address, host);
  };
  let leader = hosts[0]!;
  for (const { command, host } of segments) {
    const daemon = sshHostOf(command) ?? daemons.get(command) ?? host!;
    if (isInit(command)) leader = daemon;
    if (isInit(command) || isJoin(command))
      addAddress(/--(?:advertise|listen)-addr[ =](\S+)/.exec(command)?.[1], daemon);
  }
  for (const [address] of body.matchAll(/[\d.xX]{7,15}:2377/g)) addAddress(address, leader);
  for (const line of body.split('\n')) {
    if (line.length > MAX_EXAMINED_LENGTH || line.match(ADDRESS)?.length !== 1 || /[@$]|docker /.test(line)) continue;
    const words = line.toLowerCase().split(/[^\w-]+/);
    const named = hosts.filter((host) => words.includes(host.toLowerCase()));
    if (named.length === 1) addAddress(line, named[0]!);
  }
  return owners;
}

/** The length of the text in front of an address that is kept to identify it, as in the output of `inspect`. */
const CONTEXT_LENGTH = 400;

/** Maps each address in the sheet's output to the command that first printed it, its host, and the text before it. */
export function printedAddresses(segments: readonly Segment[]): AuthorsSwarm['printedAddresses'] {
  const printed = new Map<string, { host: string; command: string; before: string }>();
  let [host, command] = ['', ''];
  for (const segment of segments) {
    if (segment.kind === 'command') [host, command] = [segment.host ?? '', segment.command];
    if (segment.kind !== 'output') continue;
    for (const { 0: address, index } of segment.text.matchAll(/(?<![\w.])\d{1,3}(?:\.\d{1,3}){3}(?!\.?\w)/g)) {
      const before = segment.text.slice(Math.max(0, index - CONTEXT_LENGTH), index);
      if (!printed.has(address)) printed.set(address, { host, command, before });
    }
  }
  return printed;
}

/** Returns the words of each printed row that begins with an id, by the prefix of that id. */
export function printedRows(segments: readonly Segment[]): Map<string, string[]> {
  const rows = segments.flatMap(
    ({ kind, text }) => (kind === 'output' && text.match(/^[a-z\d]{12,64}[ \t].{1,400}/gm)) || [],
  );
  return new Map(rows.map((row) => [row.slice(0, ID_PREFIX), row.trim().split(/[\s*]+/)]));
}
