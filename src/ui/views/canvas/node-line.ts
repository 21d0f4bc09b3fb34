/** Condenses a node's status into the one line on its card, and says where the leader's record of it is wrong. */
import { t } from '@lingui/core/macro';
import { hasLeft, isOutOfContact } from '../../../diagnosis/facts/actual-state.ts';
import { nodeStateText } from '../../../diagnosis/words/docker-terms.ts';
import type { MachineView, NodeView, Snapshot } from '../../../protocol/snapshot.ts';
import { dispatcherOf } from './dispatcher-of.ts';
import { hostCondition } from './node-condition.ts';
import { countdownWith, isAlive, isReconnecting, type NodeStatus, type Note } from './node-status.ts';

export interface StatusLine {
  /** Alternative texts, longest first. In a countdown, `TIME_PLACEHOLDER` stands for the seconds left. */
  wordings: string[];
  tone: Note['tone'];
  /** The line is only about the node's role in Raft, which a lesson can hide. */
  isOfRaft: boolean;
  /** The role and every note. */
  hint: string;
}

export interface Belief {
  /** Alternative texts, longest first. */
  wordings: string[];
  hint: string;
}

const FAULT = 4;

export const TIME = '00 s';

/** Returns the leader's wrong record of a node. Null if it is right, without a leader, and on a watched swarm. */
export function beliefOf(machine: MachineView, node: NodeView | undefined, snapshot: Snapshot): Belief | null {
  const leader = dispatcherOf(snapshot);
  if (!node || !leader || leader === machine.name || machine.known === 'node') return null;
  const runs = isAlive(machine) && !hasLeft(machine, node.id);
  const isLost =
    !runs ||
    hostCondition(snapshot, machine) !== null ||
    (node.silence !== undefined && isOutOfContact(machine, snapshot));
  const isRight = node.state === 'ready' ? !isLost : node.state === 'down' && !runs;
  // A node that is about to register again says so in its own line.
  if (isRight || isReconnecting(machine, node, snapshot)) return null;
  const state = nodeStateText(node.state);
  return {
    wordings: [t`Leader sees: ${state}`, t`Sees: ${state}`],
    hint: t`The leader lists this node as ${state}. It knows a node only by its heartbeats, so its record can be wrong.`,
  };
}

/** Builds the line from the most urgent note. `hasBelief` is true if the leader's record is shown elsewhere. */
export function statusLine({ role, tone, notes }: NodeStatus, hasBelief: boolean): StatusLine {
  const hint = [
    role,
    ...notes.flatMap(({ text, countdown, kind }) => (countdown || kind === 'plate' ? [] : text)),
  ].join(' · ');
  const [note, ...others] = byUrgency(notes, hasBelief);
  const isOfRaft = ['leader', 'candidate', 'member'].includes(tone) && (!note || note.kind === 'raft');
  const roles = role === t`Powered off` ? [role, t({ message: 'Off', context: 'a node without power' })] : [role];
  const ownTone = tone === 'failed' ? 'danger' : tone === 'leader' || tone === 'candidate' ? 'accent' : 'plain';
  if (!note) return { wordings: roles, tone: ownTone, isOfRaft, hint };
  const texts = note.countdown ? [countdownWith('election', TIME)] : [note.text, ...(note.short ? [note.short] : [])];
  const faults = others.filter((other) => urgencyOf(other) === FAULT).length;
  const [text, ...shorter] = texts as [string];
  const counted = faults > 0 && !note.countdown ? [`${text} +${faults}`] : [];
  // The badge shows a role too, but not why a host is out of the swarm.
  if (tone === 'failed') {
    const both = texts.flatMap((one) => roles.map((own) => `${own} · ${one}`));
    return { wordings: [...both, ...roles], tone: 'danger', isOfRaft, hint };
  }
  return {
    wordings: [
      `${role} · ${counted[0] ?? text}`,
      ...counted,
      text,
      ...(note.kind === 'raft' ? [role] : []),
      ...shorter,
    ],
    tone: note.tone,
    isOfRaft,
    hint,
  };
}

/** Returns the notes that can take the line, the most urgent first. */
export const byUrgency = (notes: readonly Note[], hasBelief: boolean): Note[] =>
  notes
    .filter(({ kind, countdown }) => kind !== 'plate' && countdown !== 'down' && !(kind === 'record' && hasBelief))
    .sort((a, b) => urgencyOf(b) - urgencyOf(a));

/** Ranks a note; host faults are highest. Elections outrank "cut off", which the partition's border shows too. */
function urgencyOf({ kind, tone, condition }: Note): number {
  if (kind === 'raft') return 3;
  if (tone !== 'danger') return Number(tone === 'accent');
  return condition === 'cut-off' || kind === 'record' ? 2 : FAULT;
}
