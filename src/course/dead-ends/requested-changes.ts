/**
 * Works out which aspects of the cluster (`aspects.ts`) a step's actions ask to change, so that `drift.ts` does not
 * report those changes. No command is run: `docker service scale web=5` matches a pattern, and gives a change of the
 * kind `replicas` that concerns `web` and leads to `5`.
 */
import { type FaultKind, hostsOfFault } from '../../protocol/faults.ts';
import type { Move } from '../format/move.ts';
import { type AspectKind, NO, YES } from './aspects.ts';

export interface RequestedChange {
  kind: AspectKind;
  /** Returns true if the change may affect the host, service or network of this name. */
  concerns(name: string): boolean;
  /** Returns true if the action is known to lead to this value. Absent if the result is unknown. */
  leadsTo?(value: string): boolean;
}

/** The new value of each aspect: `FROM_COMMAND` if it is a word of the command, and null if it is unknown. */
type Changes = Partial<Record<AspectKind, string | null>>;

const FROM_COMMAND = 'spelled';

const FAULT_CHANGES: Record<FaultKind, Changes> = {
  'power-off': { power: NO },
  'power-on': { power: YES, daemon: YES },
  'daemon-stop': { daemon: NO },
  'daemon-start': { daemon: YES },
  'daemon-restart': { daemon: null },
  'daemon-pause': { daemon: 'paused' },
  'daemon-resume': { daemon: YES },
  'clock-rate': { hardware: null },
  'clock-jump': {},
  'clock-mend': { hardware: null },
  'disk-slow': { hardware: null },
  'disk-full': { hardware: null },
  'disk-mend': { hardware: null },
  'disk-lost': { power: null, daemon: null, member: NO },
  'cable-cut': { cable: NO },
  'cable-mend': { cable: YES },
  'link-cut': { link: YES },
  'link-mend': { link: NO },
  partition: { link: YES },
  'links-mend': { link: NO },
  'link-quality': { link: null },
  'link-clog': { link: YES },
  'link-unclog': { link: NO },
  'port-close': { firewall: null },
  'port-open': { firewall: null },
  'address-add': {},
  'address-remove': {},
  mtu: { hardware: null },
  'machine-create': { host: YES },
  'machine-remove': { host: NO },
  'container-crash': {},
  'election-spread': {},
  'raft-timeout': {},
  'raft-write': { labels: null },
  'raft-hold': {},
  'raft-release': {},
  // A delivery can commit or replace the label of an earlier `raft-write`.
  'raft-deliver': { labels: null },
  'raft-drop': {},
  'raft-deliver-all': { labels: null },
  'raft-drop-all': {},
  'raft-tick': {},
  'raft-batching': {},
  'raft-commit-rule': {},
};

const SERVICE_SETTINGS: Changes = { replicas: null, image: null, spec: null };
const STORE_SETTINGS: Changes = {
  ...SERVICE_SETTINGS,
  service: null,
  network: null,
  node: null,
  role: null,
  availability: null,
  labels: null,
};

/** A command changes the objects that it names, the host that it runs on, or anything of a kind. */
const COMMAND_CHANGES: readonly [RegExp, 'named' | 'own host' | 'any', Changes][] = [
  [/\bservice create\b/, 'named', { service: YES, ...SERVICE_SETTINGS }],
  [/\bservice (rm|remove)\b/, 'named', { service: NO }],
  [/\bservice scale\b/, 'named', { replicas: FROM_COMMAND }],
  [/\bservice (update|rollback)\b/, 'named', SERVICE_SETTINGS],
  [/\bstack (deploy|up)\b/, 'named', { service: YES, network: YES, ...SERVICE_SETTINGS }],
  [/\bstack (rm|remove|down)\b|--prune\b/, 'named', { service: NO, network: NO }],
  [/\bnetwork create\b/, 'named', { network: YES }],
  [/\bnetwork (rm|remove)\b/, 'named', { network: NO }],
  [/\b(network|system) prune\b/, 'any', { network: NO }],
  [/\bnode promote\b/, 'named', { role: 'manager' }],
  [/\bnode demote\b/, 'named', { role: 'worker' }],
  [/\bnode update\b/, 'named', { role: FROM_COMMAND, availability: FROM_COMMAND }],
  [/\bnode update\b.*--label/, 'named', { labels: null }],
  [/\bnode (rm|remove)\b/, 'named', { node: NO }],
  [/\bswarm (init|join)(?!-)/, 'own host', { member: YES, node: YES, role: null, availability: null, labels: null }],
  [/\bswarm init\b/, 'any', { network: YES }],
  // A backup can take the whole store back to an earlier time.
  [/--force-new-cluster\b|\/var\/lib\/docker\b/, 'any', STORE_SETTINGS],
  [/\bswarm leave\b/, 'own host', { member: NO }],
  [/\/var\/lib\/docker\b/, 'own host', { member: null }],
  [/\b(systemctl|service docker|dockerd)\b/, 'own host', { daemon: null }],
  [/\b(reboot|poweroff|shutdown|halt)\b/, 'own host', { power: null, daemon: YES }],
  [/\b(iptables|ufw|tc)\b/, 'own host', { firewall: null, link: null }],
  [/\b(ip link|ifconfig|fallocate)\b/, 'own host', { cable: null, hardware: null }],
  [/\bdocker-machine (?!ls|ip|env|status)/, 'named', { host: null, power: null, daemon: null, member: null }],
];

/** Returns the changes that a move asks for. A script in the lesson's `files` counts as part of its command. */
export function changesRequestedBy(move: Move, files: Readonly<Record<string, string>>): RequestedChange[] {
  if (move.kind === 'wait' || move.kind === 'request') return [];
  if (move.kind === 'clients') return toRequestedChanges({ clients: move.perSecond > 0 ? YES : NO }, () => true);
  if (move.kind === 'fault') {
    const hosts = hostsOfFault(move.fault);
    return toRequestedChanges(FAULT_CHANGES[move.fault.kind], (name) => hosts.length === 0 || hosts.includes(name));
  }
  const scripts = Object.entries(files).filter(([name]) => name.endsWith('.sh') && move.command.includes(name));
  const text = [move.command, ...scripts.map(([, script]) => script)].join('\n');
  const words = wordsIn(text);
  const isNamed = (name: string): boolean => words.some((word) => name === word || name.startsWith(`${word}_`));
  // If the shell or Docker supplies the names, they cannot be read here, so the command may concern any object.
  const hasHiddenNames =
    /\$|\bxargs\b|\bself\b/.test(text) || (/service create/.test(text) && !text.includes('--name'));
  const concerns = {
    named: (name: string) => hasHiddenNames || isNamed(name),
    'own host': (name: string) => name === move.host || (/\bssh\b/.test(text) && isNamed(name)),
    any: () => true,
  };
  return COMMAND_CHANGES.flatMap(([pattern, scope, changes]) =>
    pattern.test(text) ? toRequestedChanges(changes, concerns[scope], words) : [],
  );
}

export const wordsIn = (text: string): string[] => text.match(/\w[\w.-]*/g) ?? [];

function toRequestedChanges(
  changes: Changes,
  concerns: (name: string) => boolean,
  words: string[] = [],
): RequestedChange[] {
  return Object.entries(changes).map(([kind, to]) => ({
    kind: kind as AspectKind,
    concerns,
    ...(to !== null && { leadsTo: (value: string) => (to === FROM_COMMAND ? words.includes(value) : value === to) }),
  }));
}
