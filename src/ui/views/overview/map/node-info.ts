/**
 * Describes a node for the map and its outline. The host's real state (power, network, daemon) and the managers' view of the node
 * (role, state, availability, reachability) are kept apart, because they can differ.
 */
import { t } from '@lingui/core/macro';
import type { MachineView, NodeView } from '../../../../protocol/snapshot.ts';
import { spanText, timeText } from '../../../narration/time-text.ts';
import { hasLeft, isUnreachable } from '../../../state/actual-state.ts';
import { type StorageItem, storageOf, storageText } from './node-storage.ts';

/** The widest text that the countdown can have. */
const WIDEST_COUNTDOWN = t`Down in 00 s`;
/** The countdown for narrow nodes. */
export const SHORT_COUNTDOWN = '00 s';

/** The icon beside the title. State is never shown by colour alone. */
export type TitleGlyph =
  | 'crown'
  | 'cross'
  | 'question'
  /** Heartbeat periods until it counts as Down; its words are drawn as time passes. */
  | 'pips'
  | null;

export interface NodeInfo {
  /** The role that decides its shape. */
  role: 'manager' | 'worker' | null;
  leads: boolean;
  candidate: boolean;
  /** The managers have marked it Down, so it is hatched and crossed. */
  down: boolean;
  /** The host has left the swarm, but the managers still list its node. */
  left: boolean;
  /** The leader of a watched swarm has no contact with it, but has not marked it Down. */
  unreachable: boolean;
  /** Its tasks reserve nearly all of its CPUs or memory. */
  nearlyFull: boolean;
  /** The host has power and a running daemon. */
  alive: boolean;
  power: boolean;
  cable: boolean;
  /** The node belongs to a watched swarm, so its power, daemon and network are unknown. */
  watched: boolean;
  /** Raft term it is in; null when it runs no Raft. */
  term: number | null;
  /** It misses heartbeats. */
  silence: NodeView['silence'] | null;
  /** Most important word, at the upper right. */
  title: { text: string; glyph: TitleGlyph; strong: boolean };
  /** The other facts, most important first. */
  notes: string[];
  /** Volumes, secrets and configs that are here. */
  storage: StorageItem[];
  /** The full description, for the outline. */
  sentence: string;
}

/** Describes a node from the rows of its host and its node object. `isStranger`: the managers have no record of it. */
export function nodeInfo(
  machine: MachineView,
  node: NodeView | undefined,
  isStranger = false,
  isFull = false,
): NodeInfo {
  const alive = machine.power && machine.daemon === 'running';
  // A host that is not running misses promotions and demotions, so the managers' record counts.
  const own = machine.role !== null && !alive ? (node?.role ?? machine.role) : machine.role;
  const role = own ?? (machine.swarm === 'inactive' ? null : (node?.role ?? null));
  const down = node?.state === 'down' && role !== null;
  const leads = machine.isLeader && alive;
  const candidate = alive && machine.raft?.role === 'candidate';
  const left = node !== undefined && hasLeft(machine, node.id);
  const nearlyFull = isFull && !down;
  const titles = titleCandidates(machine, node, { role, down, left, leads, candidate, nearlyFull });
  const title = titles[0] ?? { text: '', glyph: null, strong: false };
  const rest = titles.slice(1).filter((other) => other.strong);
  const notes = [
    ...hostNotes(machine, down),
    ...(isStranger ? [t`not in this swarm`] : []),
    ...rest.map((other) => other.text),
  ];
  const storage = storageOf(machine);
  return {
    role,
    leads,
    candidate,
    down,
    left,
    unreachable: isUnreachable(machine, node),
    nearlyFull,
    alive,
    power: machine.power,
    cable: machine.cable,
    watched: machine.known === 'node',
    term: alive && machine.raft ? machine.raft.term : null,
    silence: node?.silence ?? null,
    title,
    notes,
    storage,
    // The countdown is described by its deadline, which stays true while it is being read.
    sentence: sentenceOf(machine, role, title.glyph === 'pips' ? '' : title.text, [
      ...notes,
      ...(title.glyph === 'pips' ? [silenceText(node!.silence!)] : []),
      ...storage.map(storageText),
    ]),
  };
}

type Title = NodeInfo['title'];

function titleCandidates(
  machine: MachineView,
  node: NodeView | undefined,
  is: Pick<NodeInfo, 'role' | 'down' | 'left' | 'leads' | 'candidate' | 'nearlyFull'>,
): Title[] {
  const titles: Title[] = [];
  const add = (text: string, glyph: TitleGlyph = null, strong = true) => titles.push({ text, glyph, strong });
  if (is.left) add(t`left the swarm`);
  if (is.role === null) {
    add(swarmWords[machine.swarm], null, false);
    return titles;
  }
  if (is.down) add('Down', 'cross');
  if (is.leads) add('Leader', 'crown');
  if (is.candidate) add(t`Candidate`, 'question');
  if (node?.silence && !is.leads) add(WIDEST_COUNTDOWN, 'pips');
  if (node?.state === 'unknown') add('Unknown', 'question');
  if (node?.state === 'disconnected') add('Disconnected');
  if (node?.manager?.reachability === 'unreachable' && is.role === 'manager') add('Unreachable');
  if (node?.availability === 'drain') add('Drain');
  if (node?.availability === 'pause') add('Pause');
  if (machine.swarm === 'pending') add(machine.role === null ? swarmWords.pending : t`reconnecting`);
  if (machine.swarm === 'locked' || machine.swarm === 'error') add(swarmWords[machine.swarm]);
  if (is.nearlyFull) add(t`Nearly full`);
  add(is.role, null, false);
  return titles;
}

const silenceText = ({ heardAt, downAt }: NonNullable<NodeView['silence']>): string => {
  const [since, deadline] = [timeText(heardAt), timeText(downAt)];
  return t`no heartbeat since ${since}, will be marked Down at ${deadline}`;
};

const swarmWords: Record<MachineView['swarm'], string> = {
  inactive: t`not in a swarm`,
  pending: t`joining`,
  active: t`active`,
  error: t`swarm error`,
  locked: t`locked`,
};

/** Returns the notes about the host itself. */
function hostNotes(machine: MachineView, down: boolean): string[] {
  const notes: string[] = [];
  if (!machine.power) {
    notes.push(t`powered off`);
  } else if (machine.daemon !== 'running') {
    notes.push(machine.daemon === 'starting' ? t`daemon starting` : t`daemon stopped`);
  }
  if (!machine.cable) notes.push(t`disconnected`);
  if (down && machine.power && machine.containers.some((container) => container.state === 'running')) {
    notes.push(t`containers still running`);
  }
  const { paused, diskFull, diskSync, clockRate, clockOffset } = machine.troubles ?? {};
  if (paused) notes.push(t`daemon frozen`);
  if (diskFull) notes.push(t`disk full`);
  if (diskSync) notes.push(t`slow disk: ${diskSync} ms`);
  if (clockRate) notes.push(t`clock ×${clockRate}`);
  if (clockOffset) {
    const offset = spanText(Math.abs(clockOffset) * 1e6);
    notes.push(clockOffset > 0 ? t`clock ${offset} ahead` : t`clock ${offset} behind`);
  }
  for (const { port, protocol } of machine.closedPorts) notes.push(t`${port}/${protocol} blocked`);
  return notes;
}

function sentenceOf(machine: MachineView, role: string | null, title: string, notes: string[]): string {
  const parts = [machine.name, role ?? t`host`];
  if (title && title !== role) parts.push(title);
  parts.push(...notes);
  const term = machine.power ? machine.raft?.term : undefined;
  if (term !== undefined) parts.push(t`term ${term}`);
  return parts.join(', ');
}

/** Shortens `node12` to `12`; any other name stays as it is. */
export function shortMachineName(name: string): string {
  return /^[a-z]+(\d+)$/.exec(name)?.[1] ?? name;
}
