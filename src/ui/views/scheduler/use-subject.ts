/**
 * The hook that gives the Scheduler view the decision to explain (its subject): the current one, unless the user or a
 * lesson has chosen another. A choice lasts until the caption, which narrates the cluster's latest change, moves on.
 */
import { t } from '@lingui/core/macro';
import { useEffect, useMemo, useState } from 'react';
import type { Decision } from '../../../diagnosis/facts/decision-metrics.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { objectId } from '../../narration/event-subjects.ts';
import { useCapability } from '../../state/capabilities.ts';
import { historyKey, useCluster } from '../../state/cluster-store.ts';
import { eventsUpTo } from '../../state/event-log.ts';
import { serviceWithId, splitRef, taskWithId } from '../../state/rows.ts';
import { useRequestedService } from '../shared/requested-service.ts';
import { withoutStack } from '../shared/short-names.ts';
import { type Placement, placementOf, replacedHost } from './placement.ts';
import {
  currentDecision,
  isDecision,
  isDrawable,
  isOutdated,
  isWaiting,
  playingDecision,
  reachableDecisions,
  type Stage,
  type Subject,
  taskOfDecision,
} from './subject.ts';

export interface DecisionState {
  /** The decisions that the arrows step through. */
  decisions: readonly Decision[];
  subject: Subject | null;
  placement: Placement | null;
  /** The subject's task still waits for a node. */
  isPending: boolean;
  /** The host of the task that the subject's task replaces. */
  replacedOn: string | null;
  /** The user has chosen another decision than the current one. */
  isChosen: boolean;
  /** The chosen decision was made at another time than the current one, or no longer describes the cluster. */
  isPast: boolean;
  /** The decision has been made, and is no longer playing in slow motion. */
  isOver: boolean;
  /** The service that was last chosen. The task history stays on it. */
  serviceId: string | null;
  /** Shows the decision of a service, a task or an event. Null returns to the current decision. */
  choose(ref: ObjectRef | null, stage?: Stage, filtersApplied?: number): void;
}

interface Choice extends Omit<Subject, 'decision'> {
  ref: ObjectRef;
  /** The view's state and the number of events when the choice was made. It expires when either moves on. */
  stateKey: string;
  eventCount: number;
}

export function useSubject(snapshot: Snapshot): DecisionState {
  const history = useCluster(historyKey);
  const version = useCluster((state) => state.eventsVersion);
  const selection = useCluster((state) => state.selection);
  const hasInternals = useCapability('internals');
  const requestedService = useRequestedService();
  const { eventCount, story, followed } = snapshot;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the log is changed in place.
  const [events, all, drawable] = useMemo(() => {
    const shown = eventsUpTo(useCluster.getState().events.list, eventCount);
    const decisions = hasInternals ? shown.filter(isDecision) : [];
    return [shown, decisions, decisions.filter(isDrawable)] as const;
  }, [history, version, eventCount, hasInternals]);
  // By default, show the decision that plays in slow motion, or else the latest that still holds.
  const relevant = requestedService
    ? drawable.filter(({ objects }) => objects.includes(`service:${requestedService}`))
    : drawable;
  const playing = playingDecision(snapshot, relevant);
  const current = playing?.decision ?? currentDecision(snapshot, events, relevant);

  // Tracks the user's choice, and drops it once the view's state has changed or a newer story has begun.
  const stateKey = `${history} ${playing?.decision.id} ${playing?.stage} ${followed?.ref.sentAt}`;
  const [choice, setChoice] = useState<Choice | null>(null);
  if (choice && (choice.stateKey !== stateKey || (story?.trigger ?? 0) > choice.eventCount)) setChoice(null);
  const [serviceId, setServiceId] = useState(requestedService);
  const choose = (ref: ObjectRef | null, stage: Stage = 'assign', filtersApplied?: number): void => {
    setChoice(ref && { ref, stage, filtersApplied, stateKey, eventCount });
    setServiceId(ref && serviceOf(ref, snapshot, all));
  };
  useEffect(() => {
    if (requestedService) setServiceId(requestedService);
  }, [requestedService]);
  const [firstSelection] = useState(selection);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new selection is a choice.
  useEffect(() => {
    // A selection that was left over from another view does not hide what the caption narrates.
    const isLeftOver = selection === firstSelection && (followed || (story && story.phase.is !== 'recap'));
    if (selection && !isLeftOver && serviceOf(selection, snapshot, all)) choose(selection);
  }, [selection]);

  // A choice replaces the default, even if no decision matches it. One with full details is preferred.
  const matchesChoice = ({ id, objects }: Decision): boolean =>
    choice !== null && (choice.ref === `event:${id}` || objects.includes(choice.ref));
  const chosen = choice && (drawable.findLast(matchesChoice) ?? all.findLast(matchesChoice));
  const byChoice =
    choice && chosen ? { decision: chosen, stage: choice.stage, filtersApplied: choice.filtersApplied } : null;
  const byDefault: Subject | null = playing ?? (current && { decision: current, stage: 'assign' });
  const subject: Subject | null = choice ? byChoice : byDefault;
  const isChosen = choice !== null && chosen !== current;
  const decision = subject?.decision;
  const task = decision && taskOfDecision(snapshot, decision);
  const service = decision && serviceWithId(snapshot, objectId(decision.objects, 'service'));
  return {
    decisions: reachableDecisions(snapshot, all, decision),
    subject,
    placement: decision ? placementOf(decision, snapshot, service ? withoutStack(service) : t`removed service`) : null,
    isPending: task !== undefined && isWaiting(task),
    replacedOn: decision ? replacedHost(decision, events, snapshot) : null,
    isChosen,
    isPast: Boolean(isChosen && chosen && (chosen.at !== current?.at || isOutdated(chosen, snapshot, events))),
    isOver: subject?.stage === 'assign' && decision !== playing?.decision,
    serviceId,
    choose,
  };
}

function serviceOf(ref: ObjectRef, snapshot: Snapshot, decisions: readonly Decision[]): string | null {
  const { kind, id } = splitRef(ref);
  if (kind === 'event') return objectId(decisions.find((one) => one.id === Number(id))?.objects ?? [], 'service');
  if (kind === 'service') return id;
  return kind === 'task' ? (taskWithId(snapshot, id)?.serviceId ?? null) : null;
}
