/** The hook that collects the inputs of `captionOf` from the stores, for simulated and real swarms alike. */

import { t } from '@lingui/core/macro';
import { useLayoutEffect, useReducer, useRef } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { captionLines } from '../../../diagnosis/words/wording.ts';
import { keep } from '../../../lib/keep-rows.ts';
import type { Finding } from '../../../protocol/finding.ts';
import { useActivity } from '../../state/activity/activity.ts';
import { useCapability } from '../../state/capabilities.ts';
import { useChecklist } from '../../state/checklist.ts';
import { type ClusterState, historyKey, isMoving, useCluster } from '../../state/cluster-store.ts';
import { eventWithId } from '../../state/event-log.ts';
import { useFailureTest } from '../../state/failure-test.ts';
import { followedIn } from '../../state/followed.ts';
import { useGuide } from '../../state/guide.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { useIsProjected } from '../../state/layers.ts';
import { usePendingTerms } from '../../state/pending-terms.ts';
import { useSettings } from '../../state/settings.ts';
import { useShownStory } from '../../state/stories.ts';
import type { Caption, CaptionContext } from './caption-text.ts';
import { describeHealthy } from './idle-caption.ts';
import { replaceableAt, requestKey, type ShownLines, updateLines } from './reading-time.ts';

export type StoryParts = typeof import('./story-parts.ts');

const NO_FINDINGS: readonly Finding[] = [];

export const useFindings = (): readonly Finding[] => useCluster(({ snapshot }) => snapshot?.findings ?? NO_FINDINGS);

/** Returns true if a lesson or a talk tells the user what to do next. */
export const useIsGuided = (): boolean =>
  useActivity(({ activity }) => activity.kind !== 'free' && activity.kind !== 'comparison');

/** `parts` is the lazily loaded code, or null until it has arrived. */
export function useCaption(parts: StoryParts | null): Caption {
  const settings = useCaptionSettings();
  const story = useShownStory();
  const pendingTerms = usePendingTerms((state) => state.terms);
  const previous = useRef<Caption>(undefined);
  const latest = useCluster((state) => {
    const { snapshot } = state;
    const context = contextOf(state, settings);
    const caption =
      parts && snapshot ? parts.captionOf({ ...snapshot, story }, context) : fallbackCaption(state, context);
    // Keeps the previous object if it is equal, so that nothing renders again.
    previous.current = keep(previous.current, caption);
    return previous.current;
  });
  return useReadingTime(latest, [parts, pendingTerms, ...Object.values(settings)]);
}

type CaptionSettings = Pick<
  CaptionContext,
  'level' | 'invites' | 'isProjected' | 'isWatched' | 'hasMoves' | 'report' | 'isGoal' | 'stepBeganAt'
>;

function useCaptionSettings(): CaptionSettings {
  const branch = useCluster((state) => state.branch);
  const goal = useChecklist((state) => state.announcement);
  const report = useFailureTest(({ isOpen, progress, result }) =>
    isOpen && !progress && result?.branch === branch && !result.isOutdated ? result.report : null,
  );
  return {
    level: useSettings((state) => state.narratorLevel),
    invites: !useIsGuided(),
    isProjected: useIsProjected(),
    isWatched: !useCapability('virtualTime'),
    hasMoves: useHiddenParts(({ hidden }) => !hidden.includes('moves')),
    report: goal ?? report,
    isGoal: goal !== null,
    stepBeganAt: useGuide((state) => state.stepBeganAt ?? undefined),
  };
}

const contextOf = (state: ClusterState, settings: CaptionSettings): CaptionContext => ({
  ...settings,
  view: state.view,
  isWithheld: state.withheld !== null,
  isPlaying: isMoving(state),
  followed: followedIn(state),
  eventWithId: (id) => eventWithId(state.events.list, id),
});

/** The caption until `story-parts.ts` has loaded. Only a healthy cluster can be described without it. */
function fallbackCaption({ snapshot }: ClusterState, context: CaptionContext): Caption {
  const caption = { topic: 'nothing', story: null, told: [] } as const;
  if (!snapshot) return { ...caption, ...captionLines(t`The cluster is starting.`) };
  if (context.stepBeganAt !== undefined) return { ...caption, ...captionLines('') };
  const needsExplanation = snapshot.story || snapshot.findings?.length;
  return {
    ...caption,
    ...(needsExplanation ? captionLines(t`Loading the explanation…`) : describeHealthy(snapshot, context)),
  };
}

/** Returns values that only a user's action changes. After such a change, the caption is replaced at once. */
const userActionKeys = (state: ClusterState): unknown[] => {
  const { snapshot, view, time } = state;
  const { commands, lastAction, typedRequest, followed } = snapshot ?? {};
  return [
    historyKey(state),
    view,
    time.playing,
    time.speed,
    commands,
    lastAction?.at,
    typedRequest && requestKey(typedRequest),
    followed?.ref.flow,
  ];
};

/** Delays a new caption until there has been time to read the old one. While time is paused, nothing is delayed. */
function useReadingTime(latest: Caption, extraKeys: readonly unknown[]): Caption {
  const actionKeys = useCluster(useShallow((state) => [...userActionKeys(state), ...extraKeys]));
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  const shown = useRef({ caption: latest, lines: [] as ShownLines, actions: actionKeys });
  const { playing, speed } = useCluster.getState().time;
  const canReplaceNow = !playing || shown.current.actions !== actionKeys;
  // Setting `readAt`, the time by which a line will have been read, to 0 lets the line be replaced at once.
  const lines = canReplaceNow ? shown.current.lines.map(({ text }) => ({ text, readAt: 0 })) : shown.current.lines;
  const waitMs = replaceableAt(lines, latest) - performance.now();
  const caption = waitMs > 0 ? shown.current.caption : latest;
  useLayoutEffect(() => {
    shown.current = { caption, lines: updateLines(lines, caption, performance.now(), speed), actions: actionKeys };
    const timer = waitMs > 0 ? setTimeout(rerender, waitMs) : undefined;
    return () => clearTimeout(timer);
  });
  return caption;
}
