/** Names the assumptions on which a failure rests, each with the option that changes it. */
import { t } from '@lingui/core/macro';
import { goText } from '../../../cli/compose/value.ts';
import type { Premise } from '../../../protocol/failure-test.ts';
import type { Assumption, AssumptionKind } from '../../../protocol/import.ts';
import { quoted } from '../../recreate/swarm-commands.ts';
import { describeAssumption } from '../../report/assumption-words.ts';
import type { Baseline } from '../baseline.ts';
import type { Marker } from '../data-markers.ts';
import type { Subject } from '../subjects.ts';

const premise = (assumption: Assumption, value: string): Premise => ({
  text: describeAssumption(assumption),
  option: `--assume ${quoted(`${assumption.id}=${value}`)}`,
});

/** The user's own choices are left out. */
function guessesFor({ service }: Subject, { start: { imported } }: Baseline, kinds: AssumptionKind[]): Assumption[] {
  return (imported?.assumptions ?? []).filter(
    ({ id, kind, services, options }) =>
      kinds.includes(kind) &&
      options?.length !== 0 &&
      imported!.request.choices?.[id] === undefined &&
      services.some((name) => `${imported!.name}_${name}` === service.name),
  );
}

/** A program may fail only because its settings were made up. */
export const guessedSettings = (subject: Subject, baseline: Baseline): Premise[] =>
  guessesFor(subject, baseline, ['variable', 'file', 'external']).flatMap((one) =>
    one.options ? [] : premise(one, 'VALUE'),
  );

/** The content of a secret rarely decides whether a program starts. */
export const hasGuessedConfiguration = (subject: Subject, baseline: Baseline): boolean =>
  guessesFor(subject, baseline, ['file', 'external']).some(
    ({ name, options }) => !options && !/secret|passw|token|key/i.test(name),
  );

export const isGuessedPath = (path: string, subject: Subject, baseline: Baseline): boolean =>
  guessesFor(subject, baseline, ['variable']).some(({ value }) => value.startsWith('/') && path.startsWith(value));

/** Returns true if this key of the service uses a variable whose value was made up. */
export function isGuessed(key: string, subject: Subject, baseline: Baseline): boolean {
  const written = baseline.places.written(subject.service.name, key) ?? '';
  const used: readonly string[] = goText(written).match(/(?<=\$\{?)\w+/g) ?? [];
  return guessesFor(subject, baseline, ['variable']).some(({ name }) => used.includes(name));
}

export const guessedLabels = (subject: Subject, baseline: Baseline): Premise[] =>
  guessesFor(subject, baseline, ['label'])
    .filter(({ name }) => name.includes('.labels.'))
    .map((one) => premise(one, 'NODE,NODE'));

export const guessedHardware = (subject: Subject, baseline: Baseline): Premise[] =>
  guessesFor(subject, baseline, ['hardware']).flatMap((one) => (one.name === 'nodes' ? [] : premise(one, 'VALUE')));

export function guessedStorage(subject: Subject, baseline: Baseline, { source, target }: Marker): Premise[] {
  const mount = subject.spec.TaskTemplate.ContainerSpec?.Mounts?.find(
    ({ Target }) => Target?.replace(/\/+$/, '') === target,
  );
  const driver = mount?.VolumeOptions?.DriverConfig;
  const names = [source, `volume ${source}`, driver?.Name, driver?.Options?.device];
  return guessesFor(subject, baseline, ['bind', 'driver', 'external'])
    .filter(({ name, value }) => value !== 'shared' && names.some((one) => one?.replace(/\/+$/, '') === name))
    .map((one) => premise(one, 'shared'));
}

/** `other` is the size to suggest. */
export function guessedSize({ start }: Baseline, other: (managers: number, workers: number) => string): Premise[] {
  const request = start.imported?.request;
  if (!request || request.nodes || request.text) return [];
  const { managers, workers } = start;
  return [
    {
      text: t`The swarm has ${managers} managers and ${workers} workers.`,
      option: `--nodes ${other(managers, workers)}`,
    },
  ];
}
