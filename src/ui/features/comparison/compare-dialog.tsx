/** The dialog that starts a comparison: of a preset, another branch, or this scenario with other settings. */

import { t } from '@lingui/core/macro';
import { type FormEvent, useId, useState } from 'react';
import type { TimingProfile } from '../../../protocol/start.ts';
import { Alert } from '../../components/alert.tsx';
import { Button } from '../../components/button.tsx';
import { fieldClass, listRow } from '../../components/control-classes.ts';
import { Dialog } from '../../components/dialog.tsx';
import { Checkbox, NumberField } from '../../components/fields.tsx';
import { dangerNote } from '../../components/surfaces.ts';
import { timeText } from '../../narration/time-text.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { compare, compareBranch, useComparison } from '../../state/comparison.ts';
import type { Comparison } from '../../state/comparison-plan.ts';
import { closeDialog, useDialog } from '../../state/dialog.ts';
import { comparisons, settingText, withSetting } from './presets.ts';

export default function CompareDialog() {
  const failure = useComparison((state) => state.failure);
  const linkFailure = useDialog((state) => state.failure);
  const isPreparing = useComparison((state) => state.isPreparing);
  const branches = useCluster((state) => state.branches);
  const branch = useCluster((state) => state.branch);
  const begin = (starting: Promise<boolean>) => void starting.then((hasStarted) => hasStarted && closeDialog());
  const otherBranches = branches.filter(({ id }) => id !== branch);
  return (
    <Dialog title={t`Compare side by side`} onClose={closeDialog} width="w-[560px]">
      <Alert message={failure || linkFailure} className={`${dangerNote} mb-3 font-semibold`} />
      <p className="mb-3 text-t2">{t`Two clusters run on one clock. Your actions apply to both, and their differences are marked.`}</p>
      {otherBranches.length > 0 && (
        <Choices
          title={t`Branches of this cluster`}
          choices={otherBranches.map(({ id, from, end }) => ({
            key: String(id),
            name: t`Branch ${id}`,
            about: branchText(from?.at ?? null, end),
            pick: () => begin(compareBranch(id)),
          }))}
          disabled={isPreparing}
        />
      )}
      <Choices
        title={t`Scenarios (these start two new clusters)`}
        choices={comparisons.map((one: Comparison) => ({
          key: one.id,
          name: one.title,
          about: one.about,
          pick: () => begin(compare(one)),
        }))}
        disabled={isPreparing}
      />
      <SettingForm disabled={isPreparing} onBegin={begin} />
      <p role="status" className="mt-2 min-h-5 text-small text-t2">
        {isPreparing ? t`Preparing both clusters…` : ''}
      </p>
    </Dialog>
  );
}

function branchText(from: number | null, to: number): string {
  const [start, end] = [timeText(from ?? 0, 1), timeText(to, 1)];
  return from === null ? t`The original branch, now at ${end}` : t`Branched off at ${start}, now at ${end}`;
}

function Choices(props: {
  title: string;
  choices: readonly { key: string; name: string; about: string; pick(): void }[];
  disabled: boolean;
}) {
  const { title, choices, disabled } = props;
  return (
    <>
      <h3 className="mt-3 text-body font-[650]">{title}</h3>
      <ul className="-mx-3 mt-1">
        {choices.map(({ key, name, about, pick }) => (
          <li key={key}>
            <button
              type="button"
              disabled={disabled}
              onClick={pick}
              className={`${listRow} flex w-full flex-col px-3 py-2 disabled:opacity-50`}
            >
              <span className="font-[650]">{name}</span>
              <span className="text-small text-t2">{about}</span>
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}

/** Compares the current scenario with a copy that has other settings. */
function SettingForm({ disabled, onBegin }: { disabled: boolean; onBegin(starting: Promise<boolean>): void }) {
  const start = useCluster((state) => state.start);
  const [seed, setSeed] = useState((start?.seed ?? 41) + 1);
  const [managers, setManagers] = useState(start?.managers ?? 0);
  const [profile, setProfile] = useState<TimingProfile>(start?.profile ?? 'docker');
  const [preVote, setPreVote] = useState(start?.preVote ?? false);
  const profileId = useId();
  if (!start) return null;
  const other = withSetting(start, { seed, managers, profile, preVote });
  const left = settingText(start, other);
  const right = settingText(other, start);
  const { title, seed: ownSeed } = start;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onBegin(
      compare({
        title: t`${title}: ${left} vs. ${right}`,
        about: t`The same scenario with different settings.`,
        left,
        right,
        with: { left: { start }, right: { start: other }, settleSeconds: 0 },
        moves: [],
      }),
    );
  };
  return (
    <form onSubmit={submit} aria-label={t`Another seed or setting`}>
      <h3 className="mt-4 text-body font-[650]">{t`Compare ${title} (seed ${ownSeed}) with other settings`}</h3>
      <div className="mt-2 flex flex-wrap items-end gap-3">
        <NumberField label={t`Seed`} value={seed} min={0} size="h-9 w-24" onChange={setSeed} />
        {start.managers > 0 && (
          <NumberField
            label={t`Managers`}
            value={managers}
            min={1}
            max={Math.min(9, start.managers + start.workers)}
            size="h-9 w-20"
            onChange={setManagers}
          />
        )}
        <p>
          <label htmlFor={profileId} className="block text-small text-t2">
            {t`Election timeout`}
          </label>
          <select
            id={profileId}
            value={profile}
            onChange={(event) => setProfile(event.target.value === 'paper' ? 'paper' : 'docker')}
            className={`${fieldClass} h-9 phone:h-11`}
          >
            <option value="docker">{t`Swarm (10 to 19 s)`}</option>
            <option value="paper">{t`Raft paper (150 to 300 ms)`}</option>
          </select>
        </p>
        <Checkbox className="h-9 gap-2 text-small text-t2 phone:h-11" checked={preVote} onChange={setPreVote} isNeutral>
          {t`Pre-vote`}
        </Checkbox>
        <Button variant="primary" size="large" type="submit" disabled={disabled || left === settingText(start, start)}>
          {t`Compare`}
        </Button>
      </div>
    </form>
  );
}
