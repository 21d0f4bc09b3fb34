import { t } from '@lingui/core/macro';
import { i18n } from '#i18n';
import { numberText } from '../../../lib/number-text.ts';
import type { SpecChanges } from '../../../protocol/event-payloads.ts';
import { changePhrases, changesText } from '../../words/change-summary.ts';
import { newTaskFailure } from '../../words/findings/service-words.ts';
import { type CaptionText, listOf, say } from '../../words/wording.ts';
import { type Outcome, type Phase, type PhaseWords, taskList } from '../shared-words.ts';

export const updatePhases = {
  'update-started': ({ service, image, changes }) =>
    say(
      t`A rolling update of ${service} begins.`,
      watchedChangesText(changes) || t`New tasks with ${image} replace the old ones.`,
    ),
  updating: (phase) => {
    const { service, done, total } = phase;
    if (phase.isIdle)
      return say(t`The update of ${service} has not completed yet.`, t`No task is being replaced at the moment.`);
    return say(t`Updating ${service}: ${done} of ${total} done.`, progressText(phase));
  },
  monitoring: ({ service }) =>
    say(
      t`All tasks of ${service} are replaced.`,
      t`The leader watches them for failures before it completes the update.`,
    ),
  'rolling-back': ({ service, awaitsUnplaced, ...failure }) =>
    say(
      t`${service} is rolling back its latest change.`,
      awaitsUnplaced
        ? unplacedWaitText()
        : newTaskFailure(failure) || t`Swarm replaces each task that differs from the restored settings.`,
    ),
} satisfies Partial<PhaseWords>;

/** Says the most pressing thing: a hold-up, a failure, or else the current work. */
function progressText(phase: Phase<'updating'>): string {
  const [error, tasks] = [phase.unplaced, taskList(phase.tasks)];
  if (error) return t`A new task finds no node: “${error}”.`;
  if (phase.awaitsUnplaced) return unplacedWaitText();
  const work = tasks ? t`Now replacing ${tasks}.` : phase.isDelayed ? t`The updater waits for the update delay.` : '';
  return newTaskFailure(phase) || watchedChangesText(phase.changes) || work;
}

const unplacedWaitText = (): string => t`A new task waits up to a minute for an old one that never got a node.`;

/** The event log has the other changes. */
function firstPhrases(changes: SpecChanges): string[] {
  const phrases = changePhrases(changes);
  return phrases.length > 2 ? [...phrases.slice(0, 2), '…'] : phrases;
}

/** Only a watched swarm lists its changed settings. In the simulator, the user has just typed them. */
const watchedChangesText = (changes: SpecChanges): string =>
  changes.settings || changes.previousImage ? changesText(firstPhrases(changes)) : '';

export function changeRecap({ service, changes, stopped, added, cost }: Outcome<'changed'>): CaptionText {
  const summary = firstPhrases(changes).join(', ');
  if (cost && !summary && !stopped && !added) {
    const time = `${numberText(cost / 1000, i18n.locale)}\u00a0ms`;
    return say(t`${service} has changed without a restart.`, t`Each request is assumed to take ${time} of CPU time.`);
  }
  return say(
    summary ? t`${service} changed: ${summary}.` : t`The update of ${service} is stored.`,
    stopped || added ? t`That changes which nodes get a task.` : t`No task was replaced.`,
  );
}

export function updateRecap(outcome: Outcome<'update'>, time: string): CaptionText {
  const { service, image, keepsImage, changes, result } = outcome;
  if (result === 'paused' || result === 'blocked') return say(t`The update of ${service} has not completed yet.`);
  if (outcome.isAutomatic)
    return say(
      t`${service} is back at its previous version.`,
      newTaskFailure(outcome) || t`A new task failed or ended early.`,
    );
  const nodes = listOf(outcome.skipped ?? []);
  const skipped = nodes && t`Swarm skips paused nodes, so it replaced no task on ${nodes}.`;
  if (result === 'completed')
    return say(
      t`${service} was updated in ${time}.`,
      skipped || watchedChangesText(changes) || (keepsImage ? '' : t`Its tasks run ${image}.`),
    );
  return say(
    keepsImage
      ? t`${service} was rolled back, and keeps the image ${image}.`
      : t`${service} was rolled back to ${image}.`,
    skipped || newTaskFailure(outcome) || (keepsImage ? changesText(firstPhrases(changes)) : ''),
  );
}
