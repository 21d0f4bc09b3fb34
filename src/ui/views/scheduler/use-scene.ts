/** Puts together what the view shows: a decision if there is one to explain, and otherwise the present. */
import { t } from '@lingui/core/macro';
import { useMemo } from 'react';
import { listOf } from '../../../diagnosis/words/wording.ts';
import { cached } from '../../../lib/cached.ts';
import type { ContainerView, Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { objectId } from '../../narration/event-subjects.ts';
import { useCapability } from '../../state/capabilities.ts';
import { useDrawings } from '../../state/drawings.ts';
import { nodeOfMachine, serviceWithId } from '../../state/rows.ts';
import { nodeOrder } from '../canvas/node-order.ts';
import { withoutStack } from '../canvas/short-names.ts';
import { zonesOf } from '../canvas/zones.ts';
import { type Block, blockOf, type Column, decisionColumns, presentBlock, presentColumns } from './columns.ts';
import { countedTasks } from './counted-tasks.ts';
import { headingText, type Placement, placementOf } from './placement.ts';
import { type PresentText, presentText } from './present-text.ts';
import { isWaiting, taskOfDecision } from './subject.ts';
import type { Following } from './use-subject.ts';

export interface Scene extends PresentText {
  placement: Placement | null;
  /** The service of the task that is placed or waits. */
  serviceId: string | null;
  isPending: boolean;
  columns: Column[];
  total: number;
  waiting: Block[];
  note: string;
  /** Names the tasks whose turn comes afterwards. */
  next: string;
}

/** `shown` are the names of the nodes that match the filter. */
export function useScene(snapshot: Snapshot, following: Following, shown: ReadonlySet<string>): Scene {
  const { events, subject, isChosen, isPast } = following;
  const { tasks, nodes, services, machines, story } = snapshot;
  const decision = subject?.decision ?? null;
  const isWatched = !useCapability('internals');
  const zone = useDrawings((asked) => asked.zone);
  const listed = machines
    .filter(
      ({ name }) =>
        nodeOfMachine(snapshot, name) &&
        (shown.has(name) || (decision?.kind === 'scheduler.decision' && decision.data.node === name)),
    )
    .sort(nodeOrder(snapshot, zone === undefined ? [] : zonesOf(snapshot, zone)));
  const hostsKey = listed
    .map(({ name, power, daemon, containers }) => `${name} ${power} ${daemon} ${containersKey(containers)}`)
    .join();
  const lastTaskEvent = decision && events.findLast(({ kind }) => kind === 'task.state')?.id;
  // biome-ignore lint/correctness/useExhaustiveDependencies: heartbeats and requests change the snapshot, but not the stacks.
  const { counted, placement, columns } = useMemo(() => {
    const hosts = listed.map(({ name }) => name);
    const counted = countedTasks(tasks, events, decision);
    const service = decision && serviceWithId(snapshot, objectId(decision.objects, 'service'));
    const placement = decision && placementOf(decision, snapshot, service ? withoutStack(service) : t`removed service`);
    const columns = placement
      ? decisionColumns(snapshot, hosts, counted, placement)
      : presentColumns(snapshot, hosts, counted);
    return { counted, placement, columns };
  }, [tasks, nodes, services, decision, hostsKey, lastTaskEvent, story?.trigger]);
  const common = { placement, columns, total: listed.length };

  if (!placement) {
    const waiting = tasks.filter(isWaiting);
    const { heading, lines } = presentText(snapshot, counted, waiting, isWatched);
    return {
      ...common,
      heading,
      lines: isChosen && !isWatched ? [t`No decision is recorded for your selection.`, ...lines] : lines,
      serviceId: waiting[0]?.serviceId ?? null,
      isPending: false,
      waiting: waiting.map((task) => presentBlock(task, snapshot)),
      note: '',
      next: '',
    };
  }
  const { task, event, error } = placement;
  const row = taskOfDecision(snapshot, event);
  const serviceId = objectId(event.objects, 'service');
  const isPending = row !== undefined && isWaiting(row);
  const old = row && tasks.find(({ successor }) => successor === row.id);
  const queued = listOf(
    following.decisions
      .filter(({ kind, id, at }) => kind === 'scheduler.decision' && id > event.id && at === event.at)
      .flatMap((one) => taskOfDecision(snapshot, one) ?? [])
      .map((one) => blockOf(one, snapshot).label),
  );
  const heading = subject?.stage === 'assign' ? headingText(placement, isPending) : t`Which node gets ${task}?`;
  return {
    ...common,
    heading: isPast ? t`Earlier: ${heading}` : heading,
    lines: [],
    serviceId,
    isPending,
    waiting: [{ task: row ?? null, label: task, hueIndex: serviceWithId(snapshot, serviceId)?.hueIndex ?? null }],
    next: queued && !placement.isPreassigned ? t`Placed next: ${queued}` : '',
    note: error || (old ? replacedText(old, [...counted.values()].flat()) : ''),
  };
}

function replacedText({ id, machine: node }: TaskView, counted: readonly TaskView[]): string {
  if (!node) return '';
  return counted.some((task) => task.id === id)
    ? t`replaces the one on ${node}`
    : t`replaces the one on ${node}, which no longer counts`;
}

const containerKeys = new WeakMap<readonly ContainerView[], string>();

/** Changes when a container is paused, exits or changes its health, which the tasks' rows may never tell. */
const containersKey = (containers: readonly ContainerView[]): string =>
  cached(containerKeys, containers, () =>
    containers.map(({ state, health = '' }) => (state === 'running' ? health : state)).join(),
  );
