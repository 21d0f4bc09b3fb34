/**
 * Runs inside the figure: the simulator in an iframe of a static lesson page, with the lesson's recording loaded. It
 * receives cues (messages) from that page, and shows the requested part of the recording.
 */

import { useEffect } from 'react';
import { FOLLOW_PARTS } from '../../../course/steps/step-parts.ts';
import { followRequest } from '../../actions/follow-request.ts';
import { seekTo, setPlaying, showBranch } from '../../actions/time-control.ts';
import type { FigureCue, FigureReport } from '../../player/figure/figure-scene.ts';
import { waitForLatestSnapshot } from '../../player/play/lesson-moves.ts';
import { applyStepSettings } from '../../player/play/step-presentation.ts';
import { isPhoneNow } from '../../state/breakpoints.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { beginFigureStep } from '../../state/guide.ts';
import { hidePageParts } from '../../state/hidden-parts.ts';
import { ownOrigin } from '../../state/own-origin.ts';
import { overridePresentationMode } from '../../state/settings.ts';
import { dismissRecaps } from '../../state/stories.ts';
import { fetchEventsSince, send } from '../../state/worker-client.ts';
import { keepInSight } from './subject-in-sight.ts';

export default function FigureControl(): null {
  useEffect(listenForCues, []);
  return null;
}

const postToPage = (message: FigureReport): void => window.parent.postMessage(message, ownOrigin());

function listenForCues(): () => void {
  const { branch } = useCluster.getState();
  let latest: FigureCue | null = null;
  let cueQueue = fetchEventsSince(0);
  let stopScrolling = (): void => {};
  const applyCue = async (cue: FigureCue): Promise<void> => {
    stopScrolling();
    await show(cue, branch);
    stopScrolling = keepInSight(cue.scene.subject);
    postToPage({ swarmscope: 'shows-cue' });
  };
  const receive = ({ source, origin, data }: MessageEvent<FigureCue | null>): void => {
    if (source !== window.parent || origin !== window.origin || data?.swarmscope !== 'cue') return;
    latest = data;
    // The steps that the reader scrolls past meanwhile are skipped.
    cueQueue = cueQueue.then(() => (data === latest ? applyCue(data) : undefined)).catch(reportError);
  };
  // Seeks to the exact end once playback pauses there, because the next step's first action may have the same time.
  const unsubscribe = useCluster.subscribe(({ time }, before) => {
    if (before.time.playing && !time.playing && time.now === latest?.to.at) void seekTo(latest.to);
  });
  overridePresentationMode(false);
  addEventListener('message', receive);
  postToPage({ swarmscope: 'awaits-cue' });
  return () => {
    unsubscribe();
    stopScrolling();
    removeEventListener('message', receive);
  };
}

/** Seeks to the start of the cue, applies the step's view, and plays to its end or follows the step's request. */
async function show({ scene, from, to, story }: FigureCue, recordedBranch: number): Promise<void> {
  const { settings, moments } = scene;
  const request = story && scene.request;
  // An action from an object's menu has started another branch.
  if (useCluster.getState().branch !== recordedBranch) await showBranch(recordedBranch);
  await seekTo(request ? to : from);
  await waitForLatestSnapshot();
  applyStepSettings(settings);
  const hidden = isPhoneNow() ? scene.hidden.concat('caption') : scene.hidden;
  hidePageParts(request ? hidden.filter((part) => !FOLLOW_PARTS.includes(part)) : hidden);
  beginFigureStep(moments.began.at);
  dismissRecaps(moments.began.upTo);
  const plays = !request && to.at > from.at;
  send({ type: 'time', pauseAt: plays ? to.at : null });
  setPlaying(plays);
  if (request) await followRequest(request, story === 'ended' ? Number.MAX_SAFE_INTEGER : undefined);
}
