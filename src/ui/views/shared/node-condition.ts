/**
 * The conditions that take a node out of service, with the one word and symbol that every view shows for each. The first three are
 * facts about the host. Down and drained are the managers' record, so a node can have several conditions at once.
 */
import { t } from '@lingui/core/macro';
import type { MachineView, Snapshot } from '../../../protocol/snapshot.ts';
import { nodeOfMachine } from '../../state/rows.ts';
import { isCutOff } from './cut-off.ts';

export type NodeCondition = 'off' | 'disconnected' | 'cut-off' | 'down' | 'drained';

/** Returns the host's own condition first. Empty for a node in service. */
export function nodeConditions(snapshot: Snapshot, machine: MachineView): NodeCondition[] {
  const node = nodeOfMachine(snapshot, machine.name);
  const ofHost = hostCondition(snapshot, machine);
  const conditions: NodeCondition[] = ofHost ? [ofHost] : [];
  if (node?.state === 'down') conditions.push('down');
  if (node?.availability === 'drain') conditions.push('drained');
  return conditions;
}

/** Returns what is true of the host, whatever the managers have noticed. */
export function hostCondition(snapshot: Snapshot, { name, power, cable }: MachineView): NodeCondition | null {
  if (!power) return 'off';
  if (!cable) return 'disconnected';
  return isCutOff(snapshot, name) ? 'cut-off' : null;
}

export interface ConditionNote {
  condition: NodeCondition;
  text: string;
  hint: string;
  /** The name of a colour, in the style sheet and in the palette. */
  tone: 'danger' | 'accent';
}

export function conditionNote(condition: NodeCondition): ConditionNote {
  const [text, hint] = textsOf(condition);
  return { condition, text, hint, tone: condition === 'drained' ? 'accent' : 'danger' };
}

function textsOf(condition: NodeCondition): [text: string, hint: string] {
  switch (condition) {
    case 'off':
      return [t`Powered off`, t`This node is powered off, so none of its containers runs.`];
    case 'disconnected':
      return [t`Disconnected`, t`It still runs, but has no network connection.`];
    case 'cut-off':
      return [t`Cut off`, t`It still runs, but cannot reach the other side of the partition.`];
    case 'down':
      return [t`Marked Down`, t`The leader got no heartbeat from it in time.`];
    case 'drained':
      return [
        'Drain',
        t`It gets no new tasks, and its tasks are shut down, except those of jobs. Replicas are replaced on other nodes, if any is suitable.`,
      ];
  }
}
