/** A scheduler's decision as four beats: what waits in the tray, which gates each node passes, how the rest compare, and where the task goes. */
import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { comparedOf, type DecisionText, readDecision } from '../../narration/read-decision.ts';
import { timeText } from '../../narration/time-text.ts';
import { serviceWithId, taskName, taskWithId } from '../../state/rows.ts';

/** The gates in the order in which swarm asks them, with what they are called over a narrow column. */
export const gates: readonly { filter: string; label: string; words: string }[] = [
  { filter: 'ready', label: 'Ready', words: t`is it Ready and active` },
  { filter: 'resources', label: t`Size`, words: t`has it room` },
  { filter: 'plugins', label: 'Plugin', words: t`has it the plugins` },
  { filter: 'constraints', label: 'Label', words: t`do the constraints hold` },
  { filter: 'platform', label: 'Arch', words: t`is it the right platform` },
  { filter: 'host-ports', label: 'Port', words: t`is the host port free` },
  { filter: 'max-replicas', label: 'Max', words: t`are there few enough` },
];

export type GateState =
  /** The filter does not concern the task. */
  | 'none'
  | 'passed'
  | 'failed'
  /** Not asked any more; it would have refused the node, too. */
  | 'would fail'
  | 'not asked';

export interface GateRow {
  node: string;
  states: readonly GateState[];
  /** Why the node is out; empty when it is not. */
  words: string;
}

export interface Place {
  node: string;
  /** Recent failures, tasks of the service, tasks in all. */
  score: readonly string[];
  /** 0 is the best; equals have the same. */
  rank: number;
}

export interface Beats {
  event: TraceEvent;
  task: string;
  service: string;
  demands: readonly string[];
  rows: readonly GateRow[];
  podium: readonly Place[];
  /** Index of the digit that decided; null: none. */
  decidedBy: number | null;
  tie: boolean;
  chosen: string | null;
  error: string;
  /** In words, as one reads it. */
  receipt: string;
}

/** The beats of a decision, or of a search that found nothing. */
export function beatsOf(event: TraceEvent, snapshot: Snapshot): Beats | null {
  const idOf = (kind: string) => event.objects.find((ref) => ref.startsWith(`${kind}:`))?.slice(kind.length + 1) ?? '';
  const service = serviceWithId(snapshot, idOf('service'))?.name ?? String(event.data?.service ?? t`the service`);
  const read = readDecision(event, service);
  if (!read) return null;
  const task = taskWithId(snapshot, idOf('task'));
  const podium = podiumOf(read);
  return {
    event,
    task: task ? taskName(task) : t`a task of ${service}`,
    service,
    demands: read.demands,
    rows: gateRows(read, nodesAround(read, snapshot)),
    podium,
    decidedBy: read.decidedBy === null ? null : read.decidedBy - 1,
    tie: read.tie,
    chosen: read.chosen,
    error: read.error,
    receipt: receiptWords(event, read, snapshot, podium, service),
  };
}

/** All nodes of the swarm, and those of the decision that have gone since. */
function nodesAround({ rows, refused }: DecisionText, { nodes }: Snapshot): string[] {
  return [
    ...new Set([
      ...nodes.map(({ machine }) => machine),
      ...rows.map(([node]) => node ?? ''),
      ...refused.map(({ node }) => node),
    ]),
  ];
}

function gateRows({ gates: asked, refused, rows }: DecisionText, nodes: readonly string[]): GateRow[] {
  const ranked = new Set(rows.map(([node]) => node));
  return nodes
    .filter((node) => ranked.has(node) || refused.some((row) => row.node === node) || asked.length > 0)
    .map((node) => {
      const refusal = refused.find((row) => row.node === node);
      let isOut = false;
      const states = gates.map(({ filter }): GateState => {
        if (!asked.includes(filter)) return 'none';
        if (isOut) return refusal?.also.includes(filter) ? 'would fail' : 'not asked';
        if (refusal?.filter !== filter) return 'passed';
        isOut = true;
        return 'failed';
      });
      return { node, states, words: refusal?.words ?? '' };
    });
}

function podiumOf({ rows }: DecisionText): Place[] {
  let rank = -1;
  let before = '';
  return rows.map((row) => {
    const [node = '', ...score] = row;
    const key = comparedOf(row).join(' ');
    if (key !== before) rank += 1;
    before = key;
    return { node, score, rank };
  });
}

const compared = [t`recent failures`, t`tasks of the service`, t`tasks in all`];

function receiptWords(
  event: TraceEvent,
  read: DecisionText,
  { nodes }: Snapshot,
  podium: readonly Place[],
  service: string,
): string {
  const counts = new Map<string, number>();
  for (const { filter } of read.refused) counts.set(filter, (counts.get(filter) ?? 0) + 1);
  const out = [...counts].map(([filter, count]) => t`${count} by ${filter}`).join(', ');
  const parts = [
    t`${timeText(event.at, 2)} on ${event.machine ?? t`the leader`}`,
    t`${nodes.length} nodes${out ? t`: refused ${out}` : ''}`,
  ];
  if (read.chosen === null) return [...parts, t`none fits`].join(' · ');
  const [first, second] = podium;
  if (!first || !second) return [...parts, t`only ${read.chosen} was left`].join(' · ');
  if (read.decidedBy === null || first.rank === second.rank)
    return [...parts, t`${read.chosen} by chance, of ${podium.filter(({ rank }) => rank === 0).length} equals`].join(
      ' · ',
    );
  const column = read.decidedBy - 1;
  const what = column === 1 ? t`tasks of ${service}` : compared[column];
  return [
    ...parts,
    t`${read.chosen} by the fewest ${{ what: String(what) }} (${String(first.score[column])} against ${String(second.score[column])})`,
  ].join(' · ');
}
