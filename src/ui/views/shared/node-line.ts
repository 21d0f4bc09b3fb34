/**
 * Condenses a node's status (see `node-status.ts`) into the one line on its card, such as "Worker · Disk full +1". It
 * also says where the leader's record of the node is wrong (its "belief"), as in "Leader sees: Ready".
 */

import { t } from '@lingui/core/macro';
import { isOutOfContact } from '../../../diagnosis/assessment/assess.ts';
import { hostFacts } from '../../../diagnosis/assessment/known.ts';
import { hasLeft } from '../../../diagnosis/facts/actual-state.ts';
import { nodeStateText } from '../../../diagnosis/words/docker-terms.ts';
import type { MachineView, NodeView, Snapshot } from '../../../protocol/snapshot.ts';
import { dispatcherOf } from './dispatcher-of.ts';
import { hostCondition } from './node-condition.ts';
import { countdownWith, isAlive, isReconnecting, type NodeStatus, type StatusNote } from './node-status.ts';

export interface StatusLine {
  /** Alternative texts, longest first. In a countdown, `TIME_PLACEHOLDER` stands for the seconds left. */
  wordings: string[];
  tone: StatusNote['tone'];
  /** The line is only about the node's role in Raft, which a lesson can hide. */
  isRaftOnly: boolean;
  /** The role and every note. */
  hint: string;
}

export interface LeaderBelief {
  /** Alternative texts, longest first. */
  wordings: string[];
  hint: string;
}

const URGENCY = { plain: 0, accent: 1, unreachable: 2, election: 3, fault: 4 } as const;

export const TIME_PLACEHOLDER = '00 s';

/** Returns the leader's wrong record of a node. Null if it is right, without a leader, and on a watched swarm. */
export function leaderBeliefOf(
  machine: MachineView,
  node: NodeView | undefined,
  snapshot: Snapshot,
): LeaderBelief | null {
  const leader = dispatcherOf(snapshot);
  if (!node || !leader || leader === machine.name || hostFacts(machine).isOn === 'unknown') return null;
  const runs = isAlive(machine) && !hasLeft(machine, node.id);
  const isLost =
    !runs ||
    hostCondition(snapshot, machine) !== null ||
    (node.silence !== undefined && isOutOfContact(machine, snapshot));
  // Ready is right for a node that is not lost, and Down for one that does not run. Any other state is wrong.
  const isRight = node.state === 'ready' ? !isLost : node.state === 'down' && !runs;
  // A node that is about to register again says so in its own line.
  if (isRight || isReconnecting(machine, node, snapshot)) return null;
  const state = nodeStateText(node.state);
  return {
    wordings: [t`Leader sees: ${state}`, t`Sees: ${state}`],
    hint: t`The leader lists this node as ${state}. It knows a node only by its heartbeats, so its record can be wrong.`,
  };
}

/**
 * Builds the line from the most urgent note. `hasBelief` is true if the leader's record is shown elsewhere. A note of
 * the kind `plate` is a lasting fact, such as a label, and never takes the line.
 */
export function statusLine({ role, tone, notes }: NodeStatus, hasBelief: boolean): StatusLine {
  const hint = [
    role,
    ...notes.flatMap(({ text, countdown, kind }) => (countdown || kind === 'plate' ? [] : text)),
  ].join(' · ');
  const [note, ...others] = byUrgency(notes, hasBelief);
  const isRaftOnly = ['leader', 'candidate', 'member'].includes(tone) && (!note || note.kind === 'raft');
  const roles = role === t`Powered off` ? [role, t({ message: 'Off', context: 'a node without power' })] : [role];
  const workingTone = tone === 'leader' || tone === 'candidate' ? 'accent' : 'plain';
  if (!note) return { wordings: roles, tone: tone === 'failed' ? 'danger' : workingTone, isRaftOnly, hint };
  const texts = note.countdown
    ? [countdownWith('election', TIME_PLACEHOLDER)]
    : [note.text, ...(note.short ? [note.short] : [])];
  const faults = others.filter((other) => urgencyOf(other) === URGENCY.fault).length;
  const [text, ...shorter] = texts as [string];
  // Further faults are only counted, as in "Disk full +1".
  const counted = faults > 0 && !note.countdown ? [`${text} +${faults}`] : [];
  // Every wording of a failed host keeps `role`, which here says why it is out of the swarm. No badge shows that.
  if (tone === 'failed') {
    const both = texts.flatMap((noteText) => roles.map((roleText) => `${roleText} · ${noteText}`));
    return { wordings: [...both, ...roles], tone: 'danger', isRaftOnly, hint };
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
    isRaftOnly,
    hint,
  };
}

/** Returns the notes that can take the line, the most urgent first. */
export const byUrgency = (notes: readonly StatusNote[], hasBelief: boolean): StatusNote[] =>
  notes
    .filter(({ kind, countdown }) => kind !== 'plate' && countdown !== 'down' && !(kind === 'record' && hasBelief))
    .sort((a, b) => urgencyOf(b) - urgencyOf(a));

/** Ranks a note; host faults are highest. Elections outrank "cut off", which the partition's border shows too. */
function urgencyOf({ kind, tone, condition }: StatusNote): number {
  if (kind === 'raft') return URGENCY.election;
  if (tone !== 'danger') return tone === 'accent' ? URGENCY.accent : URGENCY.plain;
  return condition === 'cut-off' || kind === 'record' ? URGENCY.unreachable : URGENCY.fault;
}
