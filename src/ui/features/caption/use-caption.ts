/** Gives the caption its text, for a simulated and a watched swarm alike. */

import { t } from '@lingui/core/macro';
import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { type CaptionChoice, chooseCaption } from '../../../diagnosis/caption/caption-choice.ts';
import { type CaptionText, say } from '../../../diagnosis/words/wording.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Finding } from '../../../protocol/finding.ts';
import type { StoryView } from '../../../protocol/story.ts';
import { useActivity } from '../../state/activity/activity.ts';
import { useCapability } from '../../state/capabilities.ts';
import { isMoving, useCluster } from '../../state/cluster-store.ts';
import { eventWithId } from '../../state/event-log.ts';
import { useFailureTest } from '../../state/failure-test.ts';
import { useFollowed } from '../../state/followed.ts';
import { useGuide } from '../../state/guide.ts';
import { useSettings } from '../../state/settings.ts';
import { useShownStory } from '../../state/stories.ts';
import { type Cluster, describeCluster } from './idle-caption.ts';
import type { RequestOffer } from './request-controls.tsx';

export type StoryParts = typeof import('./story-parts.ts');

const NO_FINDINGS: readonly Finding[] = [];
const NO_LINKS: NonNullable<Cluster['links']> = [];

export const useFindings = (): readonly Finding[] => useCluster(({ snapshot }) => snapshot?.findings ?? NO_FINDINGS);

/** A lesson or a presenter says what to do next. */
export const useIsGuided = (): boolean =>
  useActivity(({ activity }) => activity.kind !== 'free' && activity.kind !== 'comparison');

interface ShownCaption {
  text: CaptionText;
  /** The one that is told. */
  story: StoryView | null;
  /** The ids of the findings that the text covers. */
  told?: readonly string[];
  /** The request that can be followed from here. */
  offer?: RequestOffer;
}

/** `parts` is null until they have been loaded. */
export function useCaption(parts: StoryParts | null): ShownCaption {
  const findings = useFindings();
  const choice = chooseCaption(useShownStory(), findings);
  const told = useClusterCaption(choice, parts);
  const followed = useFollowed();
  const since = useGuide((state) => state.stepBeganAt) ?? 0;
  const typed = useCluster(({ snapshot, withheld }) =>
    !withheld && snapshot?.typedRequest && snapshot.typedRequest.ref.sentAt >= since ? snapshot.typedRequest : null,
  );
  const share = useCluster(({ snapshot }) => typed && parts?.requestShare(choice, typed, snapshot!.now));
  const { snapshot } = useCluster.getState();
  if (!parts || !snapshot) return told;
  if (followed) return { text: parts.stepCaption(followed, snapshot), story: null };
  if (typed && (share === 'told' || (share && !told.text.lead)))
    return { text: parts.typedCaption(typed, snapshot), story: null, offer: 'typed' };
  if (share) return { ...told, offer: 'typed' };
  return told.text.lead === '' || choice.is !== 'finding' || !parts.failsRequests(choice.finding, findings)
    ? told
    : { ...told, offer: 'failed' };
}

function useClusterCaption(choice: CaptionChoice, parts: StoryParts | null): ShownCaption {
  const findings = useFindings();
  const healthy = useHealthyText(choice.is === 'healthy');
  const level = useSettings((state) => state.narratorLevel);
  const isPlaying = useCluster(isMoving);
  // A real swarm cannot be paused to read on.
  const isBrief = useCapability('virtualTime') && isPlaying;
  const branch = useCluster((state) => state.branch);
  const report = useFailureTest(({ isOpen, progress, result }) =>
    isOpen && !progress && result?.branch === branch && !result.isOutdated ? result.report : null,
  );
  const isTested = useCluster(({ snapshot }) => report !== null && (snapshot?.now ?? 0) >= report.at);
  const stepBeganAt = useGuide((state) => state.stepBeganAt);
  const visitors = useCluster(({ snapshot, withheld }) =>
    parts && !withheld ? parts.visitorsSentence(choice, snapshot?.visitors) : '',
  );
  const isOnlyNote = choice.is === 'finding' && choice.finding.severity === 'note' && !choice.story;
  if (report && isTested && (choice.is === 'healthy' || (isOnlyNote && choice.finding.since <= report.at)))
    return { text: say(report.headline, report.lead), story: null };
  if (stepBeganAt !== null && !isNews(choice, stepBeganAt)) return { text: say(''), story: null };
  if (choice.is === 'healthy')
    return { text: parts?.withVisitors(healthy, choice, findings, visitors) ?? healthy, story: null };
  if (!parts) return { text: say(t`Loading the explanation…`), story: null };
  const reader = {
    level,
    isBrief,
    eventWithId: (id: number) => eventWithId(useCluster.getState().events.list, id),
  };
  return {
    text: parts.withVisitors(parts.describeChoice(choice, findings, reader), choice, findings, visitors),
    story: choice.story,
    told: [...(choice.story?.findings ?? []), ...(choice.is === 'finding' ? [choice.finding.id] : [])],
  };
}

/** A lesson's text describes the cluster that its step begins with, so the caption tells only what has happened since. */
function isNews(choice: CaptionChoice, since: Micros): boolean {
  if (choice.is === 'healthy') return false;
  // The recaps of earlier steps have been dismissed.
  return choice.story !== null || (choice.is === 'finding' && choice.finding.since >= since);
}

/** An incident hides the findings, so there the caption claims nothing about the cluster's health. */
function useHealthyText(isShown: boolean): CaptionText {
  const view = useCluster((state) => state.view);
  const isWithheld = useCluster((state) => state.withheld !== null);
  const isGuided = useIsGuided();
  const cluster = useCluster(
    useShallow(({ snapshot }): Cluster | null => {
      if (!snapshot || !isShown) return null;
      const { machines, nodes, services, quorum, networks, links = NO_LINKS } = snapshot;
      return { machines, nodes, services, quorum, links, ...(networks && { networks }) };
    }),
  );
  return useMemo(() => {
    if (isWithheld && view !== 'cluster') return say(t`Find the cause in the terminal.`);
    if (isWithheld && !cluster?.nodes.length)
      return say(t`No manager reports anything.`, t`Find the cause in the terminal.`);
    if (isWithheld)
      return say(t`The picture shows only what the managers last reported.`, t`Find the cause in the terminal.`);
    return cluster ? describeCluster(cluster, view, !isGuided) : say(t`The cluster is starting.`);
  }, [cluster, view, isWithheld, isGuided]);
}
