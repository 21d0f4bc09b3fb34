/**
 * Writes the verdict on each node's card: why the scheduler chose, outranked or rejected it. Every count comes from the
 * recorded decision, and none from the present tasks.
 */
import { plural, t } from '@lingui/core/macro';
import { MAX_FAILURES, TRACED_NODES } from '../../../protocol/scheduler-limits.ts';
import type { NodeView, Snapshot } from '../../../protocol/snapshot.ts';
import { nodeOfMachine } from '../../state/rows.ts';
import type { Placement, RankedNode } from './placement.ts';
import type { Subject } from './subject.ts';

export interface Verdict {
  /** A `contender` is compared with the chosen node by its total. One that is `outranked` has lost before that. */
  standing: 'chosen' | 'contender' | 'outranked' | 'rejected' | 'silent' | 'none';
  /** `titles` and `reasons` each hold alternative wordings, longest first. The card takes the first that fits. */
  titles: string[];
  reasons: string[];
  /** The tooltip has this in place of a title. */
  hint?: string;
}

export const countText = (count: number): string => plural(count, { one: '# task', other: '# tasks' });

/** Returns a function that gives a host's verdict at the shown stage, or null if the event leaves it uncertain. */
export function verdictsOf(
  placement: Placement,
  subject: Subject,
  snapshot: Snapshot,
  isPast: boolean,
): (host: string) => Verdict | null {
  const { ranked, rejected, rejectingFilters, chosen, eligible, filled, isPreassigned } = placement;
  const { stage, filtersApplied = rejectingFilters.length } = subject;
  const applied = rejectingFilters.slice(0, filtersApplied).map(({ filter }) => filter);
  const traced = new Set([...ranked, ...rejected].map(({ node }) => node));
  // The trace lists only the best nodes. The unlisted ones count as eligible if their number still adds up, which it
  // does not after a node has joined or left.
  const isRestKnown =
    ranked.length > 0 &&
    snapshot.nodes.filter(({ machine }) => !traced.has(machine)).length === eligible + filled - ranked.length;
  return (host) => {
    const rank = ranked.find(({ node }) => node === host);
    // A host that has joined again is also rejected under its former entry.
    const rejection = rank ? undefined : rejected.find(({ node }) => node === host);
    const node = nodeOfMachine(snapshot, host);
    if (stage === 'pending' || !(traced.has(host) || host === chosen || (node && isRestKnown))) return null;
    if (rejection && applied.includes(rejection.filter)) {
      const { filter, reason, briefReasons } = rejection;
      return {
        standing: 'rejected',
        titles: [isPast ? t`Was ruled out: ${filter}` : t`Ruled out: ${filter}`, t`Ruled out`, '✕'],
        reasons: [reason, ...briefReasons],
      };
    }
    if (stage === 'filter') {
      const titles = applied.length < rejectingFilters.length ? [t`Still eligible`] : [];
      return { standing: 'contender', titles: isPast ? [t`Was eligible`] : [...titles, t`Eligible`], reasons: [] };
    }
    if (isPreassigned) return { standing: 'chosen', titles: [t`Its own node`, t`Chosen`], reasons: [] };
    const group = groupOf(node, placement);
    if (!rank) return { ...unrankedVerdict(host, placement), reasons: group };
    const figures = countWordings(rank, placement, isPast || stage === 'assign');
    return {
      ...rankedVerdict(rank, placement),
      reasons: [...group.map((label) => `${label}: ${figures[0]}`), ...figures],
    };
  };
}

function unrankedVerdict(host: string, { chosen, filled, ranked, decidedBy }: Placement): Omit<Verdict, 'reasons'> {
  if (host === chosen) return { standing: 'chosen', titles: [t`Chosen`] };
  if (ranked.length >= TRACED_NODES) return { standing: 'outranked', titles: [t`Ranked lower`, t`Not chosen`] };
  if (filled > 0) return { standing: 'rejected', titles: [t`Filled by this batch`, t`No room left`] };
  return { standing: 'outranked', titles: [decidedBy === 'preference' ? t`Other group` : t`Not chosen`] };
}

/** Compares as SwarmKit's `nodeLess` does: recent failures, then the service's tasks, then all tasks. */
function rankedVerdict(rank: RankedNode, { ranked, chosen, decidedBy, service }: Placement): Omit<Verdict, 'reasons'> {
  const { node, failures, serviceTasks, allTasks } = rank;
  if (node === chosen) {
    const titles = {
      only: t`The only one left`,
      failures: t`Fewer failures`,
      serviceTasks: t`Fewest ${service} tasks`,
      allTasks: t`Fewest in total`,
      tie: t`Wins the tie`,
      preference: t`Best of its group`,
      batch: t`Next in turn`,
    };
    return { standing: 'chosen', titles: [titles[decidedBy], t`Chosen`] };
  }
  const outranked = (title: string): Omit<Verdict, 'reasons'> => ({
    standing: 'outranked',
    titles: [title, t`Not chosen`],
  });
  const winner = ranked.find((one) => one.node === chosen);
  if (!winner) return outranked(t`Not its turn`);
  if (failures >= MAX_FAILURES && failures > winner.failures) return outranked(t`${failures} recent failures`);
  // This usual way to lose gets no title, because the card's task count already shows it.
  if (serviceTasks > winner.serviceTasks) return { standing: 'outranked', titles: [], hint: t`More ${service} tasks` };
  if (serviceTasks < winner.serviceTasks || allTasks < winner.allTasks) return outranked(t`Not its turn`);
  return { standing: 'contender', titles: [allTasks > winner.allTasks ? t`More in total` : t`Tied`, t`Not chosen`] };
}

/** Words a node's task counts. After the assignment they are in the past tense, as the card may show more tasks. */
function countWordings(
  { serviceTasks: own, allTasks: total }: RankedNode,
  { service }: Placement,
  isOver: boolean,
): string[] {
  const tasks = countText(total);
  const inTense = (wordings: string[]): string[] => (isOver ? wordings.map((figures) => t`Had ${figures}`) : wordings);
  if (total === 0) return inTense([tasks]);
  if (own === total) return inTense([plural(own, { one: `# ${service} task`, other: `# ${service} tasks` }), tasks]);
  const named = own === 0 ? t`${tasks}, none of ${service}` : t`${tasks}, ${own} of ${service}`;
  return inTense([named, t`${tasks}, ${own} of this service`]);
}

/** Names a node's group under the spread preferences. The list is empty if they played no part. */
function groupOf(node: NodeView | undefined, { spread, decidedBy }: Placement): string[] {
  if (decidedBy !== 'preference') return [];
  const values = spread.map((descriptor) => {
    // `node.labels.zone` and `engine.labels.zone` both give the key `zone`.
    const key = descriptor.replace(/^\w+\.labels\./i, '');
    const labels = (/^engine/i.test(descriptor) ? node?.engineLabels : node?.labels) ?? {};
    return Object.hasOwn(labels, key) && labels[key] ? `${key}=${labels[key]}` : t`without ${key}`;
  });
  return [values.join(', ')];
}
