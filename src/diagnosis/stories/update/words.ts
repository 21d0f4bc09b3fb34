/** Builds the captions for a rolling update or a rollback: one for each phase, and the closing summary (recap). */
import { t } from '@lingui/core/macro';
import type { SpecChanges } from '../../../protocol/event-payloads.ts';
import { changesText, firstPhrases } from '../../words/change-summary.ts';
import { newTaskFailure } from '../../words/findings/service-words.ts';
import { type CaptionText, captionLines, shortList } from '../../words/wording.ts';
import { type Outcome, type Phase, type PhaseTextBuilders, taskList } from '../shared-words.ts';

export const updatePhases = {
  'update-started': ({ service, image, changes }) =>
    captionLines(
      t`A rolling update of ${service} begins.`,
      differenceText(changes) || t`New tasks with ${image} replace the old ones.`,
    ),
  updating: (phase) => {
    const { service, done, total } = phase;
    if (phase.isIdle)
      return captionLines(
        t`The update of ${service} has not completed yet.`,
        t`No task is being replaced at the moment.`,
      );
    const keepsReason = Boolean(phase.unplaced || phase.awaitsUnplaced || phase.error);
    return { ...captionLines(t`Updating ${service}: ${done} of ${total} done.`, progressText(phase)), keepsReason };
  },
  monitoring: ({ service }) =>
    captionLines(
      t`All tasks of ${service} are replaced.`,
      t`The leader watches them for failures before it completes the update.`,
    ),
  'rolling-back': ({ service, awaitsUnplaced, ...failure }) => ({
    ...captionLines(
      t`${service} is rolling back its latest change.`,
      awaitsUnplaced
        ? unplacedWaitText()
        : newTaskFailure(failure) || t`Swarm replaces each task that differs from the restored settings.`,
    ),
    keepsReason: Boolean(awaitsUnplaced),
  }),
} satisfies Partial<PhaseTextBuilders>;

/** Says the most pressing thing: a hold-up, a failure, or else the current work. */
function progressText(phase: Phase<'updating'>): string {
  const error = phase.unplaced;
  const tasks = taskList(phase);
  if (error) return t`A new task finds no node: “${error}”.`;
  if (phase.awaitsUnplaced) return unplacedWaitText();
  // On a watched (real) swarm, the viewer has not typed the change and may have missed its beginning.
  const isWatched = typeof phase.changes.image === 'string';
  const news = newTaskFailure(phase) || (isWatched && differenceText(phase.changes));
  if (news) return news;
  if (tasks) return t`Now replacing ${tasks}.`;
  return phase.isDelayed ? t`The updater waits for the update delay.` : '';
}

const unplacedWaitText = (): string => t`A new task waits up to a minute for an old one that never got a node.`;

/** Returns an empty string if only a simulated service's image has changed, for which there are plainer words. */
const differenceText = (changes: SpecChanges): string =>
  changes.settings || changes.previousImage ? changesText(firstPhrases(changes)) : '';

export function updateRecap(outcome: Outcome<'update'>, time: string): CaptionText {
  const { service, image, keepsImage, changes, result } = outcome;
  if (result === 'paused' || result === 'blocked')
    return captionLines(t`The update of ${service} has not completed yet.`);
  if (outcome.isAutomatic)
    return captionLines(
      t`${service} is back at its previous version.`,
      newTaskFailure(outcome) || t`A new task failed or ended early.`,
    );
  const nodes = shortList(outcome.skipped ?? []);
  const skipped = nodes && t`Swarm skips paused nodes, so it replaced no task on ${nodes}.`;
  if (result === 'completed')
    return captionLines(
      t`${service} was updated in ${time}.`,
      skipped || differenceText(changes) || (keepsImage ? '' : t`Its tasks run ${image}.`),
    );
  return captionLines(
    keepsImage
      ? t`${service} was rolled back, and keeps the image ${image}.`
      : t`${service} was rolled back to ${image}.`,
    skipped || newTaskFailure(outcome) || (keepsImage ? changesText(firstPhrases(changes)) : ''),
  );
}
