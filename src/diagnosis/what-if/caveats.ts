/** Words what a reader must know so as not to draw a wrong conclusion from an experiment. The gravest comes first. */

import { plural, t } from '@lingui/core/macro';
import { median } from '../../lib/statistics.ts';
import type { DataLoss } from '../../protocol/outcome.ts';
import { type Answer, COMMAND_MINUTES, type Variant } from '../../protocol/what-if.ts';
import { dataHarmText } from './data-words.ts';
import { withdrawnIn } from './differences.ts';

/** Leaves out what the answer's headline has already said about the services in `told`. */
export function caveatsOf(
  { variants, runs, wanted, wasBusy, ignored }: Answer,
  told: readonly string[] = [],
): string[] {
  const [unchanged, ...changed] = variants as [Variant, ...Variant[]];
  const services = ignored.join(', ');
  const ofVariant = (variant: Variant): string[] => {
    const own = [
      ...unfinished(variant),
      ...withdrawals(variant, told),
      ...variant.losses.filter(({ service }) => !told.includes(service)).map(lossNote),
      ...(variant === unchanged || variant.timing !== 'before' ? [] : sideEffects(unchanged, variant, told)),
      ...refusal(variant, variant !== unchanged),
    ];
    return changed.length > 1 ? own.map((text) => `${variant.name}: ${text}`) : own;
  };
  return [
    ...[...changed, unchanged].flatMap(ofVariant),
    ...(ignored.length > 0 ? [t`Not counted, because tasks were missing before the action: ${services}.`] : []),
    ...(wasBusy ? [t`The cluster was still changing before the action. Each copy came to rest first.`] : []),
    ...(runs < wanted ? [t`This cluster is large or busy, so it gets ${runs} runs instead of ${wanted}.`] : []),
  ];
}

function unfinished({ interrupted: line, runs }: Variant): string[] {
  const cutOff = runs.filter(({ ending }) => ending === 'cut-off');
  const [count, total, minutes] = [cutOff.length, runs.length, Math.round((cutOff[0]?.seconds ?? 0) / 60)];
  const cut =
    total === 1
      ? t`The only run was cut off after ${minutes} minutes, while the swarm was still at work.`
      : t`${count} of ${total} runs were cut off after ${minutes} minutes, while the swarm was still at work.`;
  return [...(line === undefined ? [] : [interruptionText(line)]), ...(count > 0 ? [cut] : [])];
}

export const interruptionText = (line: string): string =>
  t`“${line}” had not returned after ${COMMAND_MINUTES} minutes, and was interrupted.`;

function lossNote(loss: DataLoss): string {
  const harm = dataHarmText(loss);
  return t`Making the change has a price: ${harm}`;
}

function withdrawals(variant: Variant, told: readonly string[]): string[] {
  const isNews = (service: string): boolean => !told.includes(service);
  const [shutDown, unpublished] = [withdrawnIn(variant, 'shutDown'), withdrawnIn(variant, 'unpublished')];
  return [
    ...shutDown.filter(isNews).map((service) => t`The change shuts down ${service}.`),
    ...unpublished.filter(isNews).map((service) => t`The change leaves ${service} without a published port.`),
  ];
}

/** A change can look good only because it has moved the tasks, or the leader, out of the fault's way. */
function sideEffects(unchanged: Variant, { runs, broken }: Variant, told: readonly string[]): string[] {
  const [usual] = unchanged.runs;
  const total = runs.length;
  if (!usual || total === 0) return [];
  const notes = broken.map((service) => t`With the change, ${service} lacks tasks even before the action.`);
  const shutDown = withdrawnIn({ runs }, 'shutDown');
  for (const service of new Set(usual.hit.filter((name) => !shutDown.includes(name)))) {
    const missed = runs.filter(({ hit }) => !hit.includes(service)).length;
    if (missed > 0 && !(missed === total && told.includes(service)))
      notes.push(t`The change moved ${service} away from the fault in ${missed} of ${total} runs.`);
  }
  const [before, after] = [usual.hit.length, median(runs.map(({ hit }) => hit.length))];
  if (notes.length + told.length + shutDown.length === 0 && before !== after)
    notes.push(
      plural(after, {
        one: `With the change, the fault hits # task instead of ${before}.`,
        other: `With the change, the fault hits # tasks instead of ${before}.`,
      }),
    );
  if (runs.some(({ hitsLeader }) => hitsLeader !== usual.hitsLeader))
    notes.push(
      usual.hitsLeader
        ? t`The change moved the leader away from the fault.`
        : t`The change moved the leader into the fault's way.`,
    );
  return notes;
}

function refusal({ runs }: Variant, isChanged: boolean): string[] {
  const errors = runs.flatMap(({ error }) => error ?? []);
  const [count, total, error] = [errors.length, runs.length, errors[0]];
  if (error === undefined) return [];
  return isChanged
    ? [t`With the change, the action failed in ${count} of ${total} runs: ${error}`]
    : [t`Without a change, the action failed in ${count} of ${total} runs: ${error}`];
}
