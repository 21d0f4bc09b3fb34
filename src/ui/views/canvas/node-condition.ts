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
  const own = hostCondition(snapshot, machine);
  const conditions: NodeCondition[] = own ? [own] : [];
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
  const [text, hint] = wordsOf(condition);
  return { condition, text, hint, tone: condition === 'drained' ? 'accent' : 'danger' };
}

function wordsOf(condition: NodeCondition): [text: string, hint: string] {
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

/** The symbols are stroked in a square of this size, with round caps and joins. */
export const SYMBOL = { size: 24, strokeWidth: 2.5 } as const;

const UNPLUG =
  'M19 5l3-3M2 22l3-3M6.3 20.3a2.4 2.4 0 0 0 3.4 0L12 18l-6-6-2.3 2.3a2.4 2.4 0 0 0 0 3.4ZM7.5 13.5 10 11M10.5 16.5 13 14M12 6l6 6 2.3-2.3a2.4 2.4 0 0 0 0-3.4l-2.6-2.6a2.4 2.4 0 0 0-3.4 0Z';

/** Lucide's power-off, unplug, heart-off and arrow-up-from-line, each as one path for SVG or `Path2D`. */
export const symbolPaths: Readonly<Record<NodeCondition, string>> = {
  off: 'M18.36 6.64A9 9 0 0 1 20.77 15M6.16 6.16a9 9 0 1 0 12.68 12.68M12 2v4M2 2l20 20',
  disconnected: UNPLUG,
  'cut-off': UNPLUG,
  down: 'M10.5 4.893a5.5 5.5 0 0 1 1.091.931.56.56 0 0 0 .818 0A5.49 5.49 0 0 1 22 9.5c0 1.872-1.002 3.356-2.187 4.655M16.967 16.967l-3.459 3.346a2 2 0 0 1-3 .019L5 15c-1.5-1.5-3-3.2-3-5.5a5.5 5.5 0 0 1 2.747-4.761M2 2l20 20',
  drained: 'M18 9l-6-6-6 6M12 3v14M5 21h14',
};
