/**
 * Collects the join tokens, addresses and ids of the swarm on which a lab sheet (an imported tutorial) was written, so
 * that `fill-in.ts` can replace them with those of the simulated swarm.
 */
import { isInit, isJoin, MAX_EXAMINED, remoteOf } from './command-shapes.ts';
import type { Stretch } from './read-code.ts';
import type { AuthorsSwarm, Role } from './sheet.ts';

export const ADDRESS = /(?<![\w.])\d{1,3}(?:\.(?:\d{1,3}|[xX]{1,3})){3}(?!\w|\.\d|\/\d\d?\b)/g;
export const TOKEN = /SWMTKN-(?:[\w.…*-]|<[\w -]{1,40}>)*/g;
/** Ids are abbreviated, so they are compared by this many characters. */
export const ID_PREFIX = 3;

export function tokenRoles(stretches: readonly Stretch[]): Map<string, Role> {
  const roles = new Map<string, Role>();
  const text = stretches.map((stretch) => stretch.text).join('\n');
  const printed = new RegExp(`To add a (worker|manager) to this swarm, run the[^S]{0,100}(${TOKEN.source})`, 'g');
  const joined = new RegExp(`(?<![\\w.…*>-])(${TOKEN.source})\\s[^S]{0,100}joined a swarm as a (worker|manager)`, 'g');
  const pairs = [
    ...[...text.matchAll(printed)].map(([, role, token]) => [token, role]),
    ...[...text.matchAll(joined)].map((match) => match.slice(1)),
  ];
  for (const [token, role] of pairs) if (role === 'worker') roles.set(token!, 'Worker');
  // An abbreviated token can stand for both roles.
  const ofWorkers = new Set(roles.keys());
  for (const [token = '', role] of pairs)
    if (role === 'manager' && ofWorkers.has(token)) roles.delete(token);
    else if (role === 'manager') roles.set(token, 'Manager');
  return roles;
}

export function hostAddresses(
  body: string,
  stretches: readonly Stretch[],
  hosts: readonly string[],
  daemons: ReadonlyMap<string, string>,
): Map<string, string> {
  const owners = new Map<string, string>();
  const note = (text: string | undefined, host: string): void => {
    const address = text?.match(ADDRESS)?.[0];
    if (address && !/^(127|0)\./.test(address) && !owners.has(address)) owners.set(address, host);
  };
  let leader = hosts[0]!;
  for (const { command, host } of stretches) {
    const daemon = remoteOf(command) ?? daemons.get(command) ?? host!;
    if (isInit(command)) leader = daemon;
    if (isInit(command) || isJoin(command)) note(/--(?:advertise|listen)-addr[ =](\S+)/.exec(command)?.[1], daemon);
  }
  for (const [address] of body.matchAll(/[\d.xX]{7,15}:2377/g)) note(address, leader);
  for (const line of body.split('\n')) {
    if (line.length > MAX_EXAMINED || line.match(ADDRESS)?.length !== 1 || /[@$]|docker /.test(line)) continue;
    const words = line.toLowerCase().split(/[^\w-]+/);
    const named = hosts.filter((host) => words.includes(host.toLowerCase()));
    if (named.length === 1) note(line, named[0]!);
  }
  return owners;
}

/** The length of the text in front of an address that is kept to identify it, as in the output of `inspect`. */
const DESCRIBING_CHARACTERS = 400;

export function printedAddresses(stretches: readonly Stretch[]): AuthorsSwarm['printedAddresses'] {
  const printed = new Map<string, { host: string; command: string; before: string }>();
  let [host, command] = ['', ''];
  for (const stretch of stretches) {
    if (stretch.kind === 'command') [host, command] = [stretch.host ?? '', stretch.command];
    if (stretch.kind !== 'output') continue;
    for (const { 0: address, index } of stretch.text.matchAll(/(?<![\w.])\d{1,3}(?:\.\d{1,3}){3}(?!\.?\w)/g)) {
      const before = stretch.text.slice(Math.max(0, index - DESCRIBING_CHARACTERS), index);
      if (!printed.has(address)) printed.set(address, { host, command, before });
    }
  }
  return printed;
}

/** Returns the words of each printed row that begins with an id, by the prefix of that id. */
export function printedRows(stretches: readonly Stretch[]): Map<string, string[]> {
  const rows = stretches.flatMap(
    ({ kind, text }) => (kind === 'output' && text.match(/^[a-z\d]{12,64}[ \t].{1,400}/gm)) || [],
  );
  return new Map(rows.map((row) => [row.slice(0, ID_PREFIX), row.trim().split(/[\s*]+/)]));
}
