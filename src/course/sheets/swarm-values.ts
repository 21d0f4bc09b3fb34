/** Finds the join tokens and host addresses of the simulated swarm that replace those written in a lab sheet. */
import { t } from '@lingui/core/macro';
import type { MachineView, Snapshot } from '../../protocol/snapshot.ts';
import { isLaptop } from '../../protocol/start.ts';
import { isJoin, NAMES_ITS_SOURCE, roleNamed } from './command-shapes.ts';
import { joinKey } from './place-commands.ts';
import type { FilledPiece, Sheet } from './sheet.ts';
import { taskAddressValue } from './task-addresses.ts';

type Machine = Pick<MachineView, 'name' | 'address' | 'power' | 'role' | 'containers'>;

export interface FillContext {
  sheet: Sheet;
  host: string;
  snapshot: Pick<Snapshot, 'nodes' | 'services' | 'tasks' | 'networks' | 'network'> & {
    machines: readonly Machine[];
    cluster?: Pick<NonNullable<Snapshot['cluster']>, 'joinTokens'> | null;
  };
  values: Readonly<Record<string, string>>;
}

/** A word of the sheet with its context. `command` is empty in a file, and `daemon` is the host that it acts on. */
export interface WordInContext extends FillContext {
  written: string;
  before: string;
  after: string;
  command: string;
  daemon: string;
}

/** The replacement for a word. Without a `key`, the written word is the key. */
export type Replacement = Omit<Exclude<FilledPiece, string>, 'key' | 'written'> & { key?: string };

/** Translates a host name of the sheet's author to that of the simulated host in the same position. */
export const simulatedHostName = (host: string, { sheet }: FillContext): string =>
  sheet.setup.hosts[sheet.author.hosts.indexOf(host)] ?? host;

export function tokenValue({
  written,
  sheet: { author, setup },
  command,
  daemon,
  snapshot,
}: WordInContext): Replacement {
  const isPlaceholder = !/^SWMTKN-1-[a-z\d]{20}/.test(written) && !NAMES_ITS_SOURCE.test(written);
  const sshTarget = /^ssh (?:-\w \S+ )*(?:\S+@)?(\S+) /.exec(command)?.[1];
  // The clues, the most reliable first: the sheet's text, its output, the placeholder's name, and the host that joins.
  const authorsHost = author.hosts[setup.hosts.indexOf(daemon)] ?? daemon;
  const role =
    author.statedRoles.get(joinKey(authorsHost, command)) ??
    author.tokens.get(written) ??
    (isPlaceholder ? roleNamed(written) : undefined) ??
    (sshTarget === undefined ? undefined : (roleNamed(sshTarget) ?? author.roles.get(sshTarget) ?? 'Worker')) ??
    author.roles.get(authorsHost) ??
    roleNamed(daemon) ??
    'Worker';
  const key = `${role} ${written}`;
  const tokens = snapshot.cluster?.joinTokens;
  if (!tokens) return { key, value: null, why: t`There is no token until a swarm has been created and has a leader.` };
  return {
    key,
    value: role === 'Worker' ? tokens.worker : tokens.manager,
    choices: [
      { value: tokens.worker, label: 'worker' },
      { value: tokens.manager, label: 'manager' },
    ],
  };
}

const managerOf = ({ snapshot }: WordInContext): Machine | undefined =>
  snapshot.machines.find(({ role, power }) => role === 'manager' && power);

export function joinValue(word: WordInContext): Replacement {
  const { choices: _choices, ...token } = tokenValue(word);
  const manager = managerOf(word);
  return {
    ...token,
    value: token.value && manager ? `docker swarm join --token ${token.value} ${manager.address}:2377` : null,
  };
}

/** The host that a placeholder such as `<worker1-ip>` names. */
export function hostNamedIn(word: WordInContext): string | undefined {
  const letters = (text: string): string =>
    text
      .toLowerCase()
      .replace('[[host', 'node')
      .replace(/[^a-z\d]/g, '');
  const host = word.sheet.author.hosts
    .toSorted((a, b) => b.length - a.length)
    .find((name) => letters(word.written).includes(letters(name)));
  return host && simulatedHostName(host, word);
}

/** Matches the text in front of the host that a client connects to. */
export const BEFORE_TARGET =
  /\b(curl|wget|ping|nc|telnet|traceroute|nslookup|ab) ((-\S+|\d+|'[^']*'|"[^"]*") )*["']?$|https?:\/\/$/;
export const IN_CONTAINER = /\bdocker (container )?(exec|run) /;

const NOT_A_NODE = /container|task|service|vip|virtual|nfs|registry|domain|proxy/i;

/**
 * Returns the address of the simulated host that a word means, or null if it seems to mean no host. `isPlaceholder` is
 * true for `<manager-ip>`, and false for a literal address of the author.
 */
export function addressValue(word: WordInContext, isPlaceholder: boolean): Replacement | null {
  const { written, before, after, command, daemon, snapshot, sheet } = word;
  const machines = snapshot.machines.filter((machine) => !isLaptop(machine) || machine.role !== null);
  const addressOfHost = (host: string): Replacement => {
    const address = snapshot.machines.find(({ name }) => name === host)?.address;
    if (!address) return { value: null, why: t`The host ${host} does not exist yet.` };
    return { value: address, choices: machines.map(({ name, address: value }) => ({ value, label: name })) };
  };
  if (/^(0|127)\./.test(written) || command.includes('docker-machine create')) return null;
  if (/-addr[ =]["']?$/.test(before)) return { ...addressOfHost(daemon), key: `${daemon} ${written}` };
  const manager = managerOf(word)?.name ?? sheet.setup.hosts[0] ?? daemon;
  if (isJoin(command) || after.startsWith(':2377')) return addressOfHost(manager);
  if (isPlaceholder) {
    if (NOT_A_NODE.test(written)) return { value: null };
    const worker = roleNamed(written) === 'Worker' ? machines.find(({ role }) => role === 'worker') : undefined;
    const other = /other/i.test(written) ? machines.findLast(({ name, role }) => name !== daemon && role) : undefined;
    if (/(?<![a-z])port/i.test(written)) return { value: null };
    return addressOfHost(hostNamedIn(word) ?? (worker ?? other)?.name ?? manager);
  }
  if (/--(gateway|ip|dns)[ =]$/.test(before)) return null;
  const owner = sheet.author.addresses.get(written);
  if (owner) return addressOfHost(simulatedHostName(owner, word));
  if (written.startsWith('10.') && IN_CONTAINER.test(before) && BEFORE_TARGET.test(before))
    return taskAddressValue(word, (host) => simulatedHostName(host, word));
  // The routing mesh answers on every node, so any of them can stand in for one that the sheet does not identify.
  // Docker's bridges, link-local and overlay addresses, and public resolvers such as 8.8.8.8 are no nodes.
  const isRequested =
    /^(curl |wget |https?:)/.test(command) && !/^(172\.1[78]\.0|169\.254|10\.0\.\d|(\d)\.\2)\./.test(written);
  return isRequested && !machines.some(({ address }) => address === written) ? addressOfHost(manager) : null;
}
