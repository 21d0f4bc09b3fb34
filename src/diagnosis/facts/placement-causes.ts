/** Reads from a traced decision of the scheduler why the task went to its node and not to another. */
import type { RejectedNode } from '../../protocol/event-payloads.ts';
import type { EventOf } from '../../protocol/events.ts';
import type { NodeRejection } from '../../protocol/reasons.ts';
import { TRACED_REJECTIONS } from '../../protocol/scheduler-limits.ts';
import type { PlacementCause } from '../../protocol/surprise.ts';
import { decidingRule } from './decision-metrics.ts';

/** The positions of two task counts in a `RankedNode`. */
const SERVICE_TASKS = 2;
const ALL_TASKS = 3;

type Assignment = EventOf<'scheduler.decision'>['data'];

/** A cause that agrees with a decision. It is not `isDecisive` if another node was just as good by that measure. */
export interface CauseMatch {
  cause: PlacementCause;
  isDecisive: boolean;
}

/** Returns the causes that agree with a decision, the most specific first. A decision without detail has none. */
export function causeMatchesOf(data: Assignment): CauseMatch[] {
  if (!data.ranking) return [];
  const rule = decidingRule(data);
  if (rule === 'only') return exclusionCauses(data).map((cause) => ({ cause, isDecisive: true }));
  if (rule === 'preference') return [{ cause: { is: 'preference' }, isDecisive: true }];
  const chosen = data.ranking.find(([name]) => name === data.node);
  const isLeast = (key: typeof SERVICE_TASKS | typeof ALL_TASKS): boolean =>
    chosen !== undefined && data.ranking!.every((other) => chosen[key] <= other[key]);
  const matches: CauseMatch[] = [];
  if (isLeast(SERVICE_TASKS)) matches.push({ cause: { is: 'fewest-of-service' }, isDecisive: rule === 'serviceTasks' });
  if (isLeast(ALL_TASKS)) matches.push({ cause: { is: 'fewest' }, isDecisive: rule === 'allTasks' });
  return matches;
}

/**
 * Returns the causes that account for every rejected node, if all of those were unavailable. `filters` has a key for
 * each scheduler filter that rejected a node, and `ready` rejects those that are not Ready or not Active.
 */
export function unavailabilityCauses(data: Assignment): PlacementCause[] {
  const { filters = {}, refused = [] } = data;
  if (Object.keys(filters).join() !== 'ready') return [];
  // The list of rejected nodes may be only a sample. The state '' then rules out every specific cause.
  const states = new Set(
    refused.length < TRACED_REJECTIONS ? refused.map((node) => stateOf(firstRejectionOf(node))) : [''],
  );
  const areAll = (...allowed: string[]): boolean => [...states].every((state) => allowed.includes(state));
  const causes: PlacementCause[] = [];
  if (states.has('unknown') && areAll('unknown', 'down', 'disconnected')) causes.push({ is: 'reconnected' });
  if (areAll('unknown', 'down', 'disconnected')) causes.push({ is: 'ready' });
  if (areAll('inactive')) causes.push({ is: 'active' });
  return [...causes, { is: 'available' }];
}

/** Returns the names of the rejected nodes that were not Ready. */
export function unreadyNodes({ refused = [] }: Assignment): string[] {
  return refused.filter((node) => firstRejectionOf(node)?.code === 'not-ready').map(([name]) => name);
}

/** The fifth item of a rejected node lists its reasons, one for each filter that it failed. */
const firstRejectionOf = ([, , , , [first]]: RejectedNode): NodeRejection | undefined => first;

const stateOf = (rejection: NodeRejection | undefined): string =>
  rejection?.code === 'not-ready' ? rejection.state : 'inactive';

/**
 * Returns why no other node qualified. A node that an earlier task of the batch has filled still counts among the
 * `candidates`, and the event does not say why it was excluded.
 */
function exclusionCauses(data: Assignment): PlacementCause[] {
  if (data.candidates > 1) return [{ is: 'filters' }];
  if (Object.keys(data.filters ?? {}).length === 0) return [];
  return [...unavailabilityCauses(data), ...unmetRequirement(data), { is: 'filters' }];
}

/** Returns the one requirement (resources, or a single constraint) that all other available nodes failed, if any. */
function unmetRequirement({ filters = {}, refused = [], requirements = [] }: Assignment): PlacementCause[] {
  const failed = Object.keys(filters).filter((filter) => filter !== 'ready');
  if (failed.join() === 'resources') return [{ is: 'resources' }];
  if (failed.join() !== 'constraints') return [];
  const [only, ...more] = requirements.filter((one) => one.code === 'constraint');
  if (only && more.length === 0) return [{ is: 'constraint', expression: only.expression.replaceAll(' ', '') }];
  const [expression, ...others] = new Set(
    refused
      .map(firstRejectionOf)
      .flatMap((one) => (one?.code === 'constraint' ? one.key + one.operator + one.value : [])),
  );
  const isSharedByAll = others.length === 0 && refused.length < TRACED_REJECTIONS;
  return expression && isSharedByAll ? [{ is: 'constraint', expression }] : [];
}
