/** The dialog that starts a rolling update of a service, to a working or a broken image. */
import { plural, t } from '@lingui/core/macro';
import { type JSX, useState } from 'react';
import { withDefaultTag } from '../../../docker/image-reference.ts';
import type { ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { runEffects } from '../../actions/effects.ts';
import { rollbackEffects } from '../../actions/rollback.ts';
import { Button } from '../../components/button.tsx';
import { SelectField } from '../../components/fields.tsx';
import { closeDialog } from '../../state/dialog.ts';
import { CommandForm } from './command-form.tsx';
import { Presets, TextField } from './form-fields.tsx';
import {
  hasRollingUpdates,
  proposedRollout,
  type Rollout,
  rolloutCommand,
  type Versions,
  versionsOf,
} from './rollout.ts';
import { imageErrors } from './service-draft.ts';

export function RolloutForm({ snapshot, service }: { snapshot: Snapshot; service: ServiceView }): JSX.Element {
  const { name, image: current, updateStatus } = service;
  const versions = versionsOf(snapshot, service);
  const proposed = proposedRollout(snapshot, service);
  const [rollout, setRollout] = useState(proposed);
  const edit = (change: Partial<Rollout>): void => setRollout({ ...rollout, ...change });
  const { image } = rollout;
  // An image that was built here may have been pushed again under the same tag.
  const isSameImage = versions.good !== null && withDefaultTag(image) === withDefaultTag(current);
  const canRollBack = updateStatus !== null && !updateStatus.state.startsWith('rollback');
  const rollBack = (): void => {
    closeDialog();
    runEffects(rollbackEffects(service));
  };
  return (
    <CommandForm
      title={t`Roll out a new version of ${name}`}
      intro={t`Its image is ${current}. Swarm replaces the tasks with new ones, a few at a time.`}
      command={rolloutCommand(service, rollout)}
      errors={isSameImage ? { image: t`${name} already has this image.` } : imageErrors(image)}
      submit={t`Roll out`}
      aside={canRollBack && <Button onClick={rollBack}>{t`Roll back the last update`}</Button>}
    >
      <Presets
        label={t`Start from`}
        value={image}
        options={[
          [proposed.image, t`A good version`],
          [versions.broken, t`A broken version`],
        ]}
        onChange={(chosen) => edit({ image: chosen })}
      />
      <TextField name="image" label={t`Image`} value={image} onChange={(typed) => edit({ image: typed })} />
      <p className="min-h-5 text-small text-t2">{imageNote(image, versions)}</p>
      {hasRollingUpdates(service) && (
        <div className="grid grid-cols-[3fr_2fr_4fr] gap-2 phone:grid-cols-1">
          <SelectField
            label={t`Parallelism`}
            value={rollout.parallelism}
            options={[
              ...withOwn([1, 2, 3, 5, 10], Number(proposed.parallelism) || 1).map(
                (count) => [String(count), plural(count, { one: '# task', other: '# tasks' })] as const,
              ),
              ['0', t`All at once`],
            ]}
            onChange={(parallelism) => edit({ parallelism })}
          />
          <SelectField
            label={t`Delay`}
            value={rollout.delay}
            options={withOwn([0, 2, 5, 10, 30], Number.parseFloat(proposed.delay)).map((seconds) => [
              `${seconds}s`,
              `${seconds} s`,
            ])}
            onChange={(delay) => edit({ delay })}
          />
          <SelectField
            label={t`Order`}
            value={rollout.order}
            options={[
              ['stop-first', t`Stop old task first`],
              ['start-first', t`Start new task first`],
            ]}
            onChange={(order) => edit({ order })}
          />
        </div>
      )}
    </CommandForm>
  );
}

/** Adds the service's own value to the usual choices. */
const withOwn = (choices: readonly number[], own: number): number[] =>
  [...new Set([...choices, own])].sort((a, b) => a - b);

function imageNote(image: string, { good, broken }: Versions): string {
  if (image === broken) return t`No registry has this tag, so the new tasks cannot start.`;
  return good === null ? t`This image was built in the cluster. Build and push its new version first.` : '';
}
