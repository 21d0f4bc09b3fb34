/**
 * Checks invariant E2: a story, the page's narration of one cause and its effects, is true. The steps that it has
 * ticked off must have happened, and its current phase or final recap must match the engine's state. Overlapping
 * stories form a joint story, whose parts are checked one by one.
 */
import { beginningOf, type StoryPart, type StoryView, viewOfPart } from '../../../protocol/story.ts';
import { actionClaims } from './action-claims.ts';
import { type Claims, isDuration, type Observation, requireClaims } from './observation.ts';
import { phaseClaims } from './phase-claims.ts';
import { outcomeClaims, partOutcomeClaims } from './recap-claims.ts';
import { stepClaims } from './step-claims.ts';
import { visitorClaims } from './visitor-claims.ts';

const INVARIANT = 'E2 stories are true';

export function checkStory(observation: Observation): void {
  const { story } = observation;
  if (!story) return;
  const { phase } = story;
  const about = phase.is === 'recap' ? `recap ${phase.outcome.is}` : phase.is;
  requireClaims(INVARIANT, about, outlineClaims(story, observation), story);
  requireClaims(INVARIANT, about, stepClaims(story, observation), story);
  for (const part of story.parts ?? []) checkPart(part, story, observation);
  if (phase.is !== 'recap') return requireClaims(INVARIANT, about, phaseClaims(phase, story, observation), story);
  const claims = {
    'it has ended': phase.endedAt <= observation.truth.now,
    'it took that long': phase.blockedBy !== null || isDuration(phase.seconds, story.startedAt, phase.endedAt),
    ...(phase.noticed && visitorClaims(phase.noticed, beginningOf(story), phase.endedAt, observation)),
    // A story that is held up shows the words of its finding, and not its outcome.
    ...(phase.blockedBy === null && outcomeClaims(phase, story, observation)),
  };
  requireClaims(INVARIANT, about, claims, story);
}

/** A part is held to the same claims as a story that is told alone. */
function checkPart(part: StoryPart, story: StoryView, observation: Observation): void {
  const { trigger, startedAt, outcome, progress, state } = part;
  const view = viewOfPart(story, part);
  const claims = {
    'it began with its trigger': observation.trace.get(trigger)?.at === startedAt,
    'it is open while it moves': !progress || state === 'open',
    ...actionClaims(part, observation),
    ...(view && progress && { ...stepClaims(view, observation), ...phaseClaims(progress.phase, view, observation) }),
    ...(outcome && partOutcomeClaims(outcome, part, observation)),
  };
  requireClaims(INVARIANT, `the part ${part.actions[0]?.kind}`, claims, story);
}

function outlineClaims(story: StoryView, { findings, trace }: Observation): Claims {
  const { trigger, startedAt, step, steps, phase, cause } = story;
  const exists = (id: string): boolean => findings.some((finding) => finding.id === id);
  const blocker = phase.is === 'recap' ? phase.blockedBy : null;
  const isComplete = phase.is === 'recap' && blocker === null;
  return {
    'it began with its trigger': trace.get(trigger)?.at === startedAt,
    'its cause has happened': cause === 0 || trace.get(cause) !== undefined,
    'all steps are ticked exactly if it is complete': isComplete ? step === steps.length : step < steps.length,
    'its findings exist': story.findings.every(exists) && (blocker === null || exists(blocker)),
  };
}
