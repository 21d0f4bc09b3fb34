/** The dialog that starts a comparison: of a preset, another branch, or this scenario with other settings. */

import { t } from '@lingui/core/macro';
import { type JSX, type ReactNode, useState } from 'react';
import type { TimingProfile } from '../../../protocol/start.ts';
import { Alert } from '../../components/alert.tsx';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { Checkbox, Form, NumberField, SelectField } from '../../components/fields.tsx';
import { ListButton } from '../../components/list-button.tsx';
import { dangerNote } from '../../components/surfaces.ts';
import { timeText } from '../../narration/time-text.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { compare, compareBranch, useComparison } from '../../state/comparison.ts';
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
  const choice = (name: string, about: string, start: () => Promise<boolean>): JSX.Element => (
    <li key={name}>
      <ListButton
        name={name}
        about={about}
        disabled={isPreparing}
        onClick={() => begin(start())}
        className="w-full px-3 py-2"
      />
    </li>
  );
  return (
    <Dialog title={t`Compare side by side`} onClose={closeDialog} width="w-[560px]">
      <Alert message={failure || linkFailure} className={`${dangerNote} mb-3 font-semibold`} />
      <p className="mb-3 text-t2">{t`Two clusters run on one clock. Your actions apply to both, and their differences are marked.`}</p>
      {otherBranches.length > 0 && (
        <Choices title={t`Branches of this cluster`}>
          {otherBranches.map(({ id, from, end }) =>
            choice(t`Branch ${id}`, branchText(from?.at ?? null, end), () => compareBranch(id)),
          )}
        </Choices>
      )}
      <Choices title={t`Scenarios (these start two new clusters)`}>
        {comparisons.map((one) => choice(one.title, one.about, () => compare(one)))}
      </Choices>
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

function Choices({ title, children }: { title: string; children: ReactNode }): JSX.Element {
  return (
    <>
      <h3 className="mt-3 text-body font-[650]">{title}</h3>
      <ul className="-mx-3 mt-1">{children}</ul>
    </>
  );
}

const PROFILE_LABELS = { docker: t`Swarm (10 to 19 s)`, paper: t`Raft paper (150 to 300 ms)` };

/** Compares the current scenario with a copy that has other settings. */
function SettingForm({ disabled, onBegin }: { disabled: boolean; onBegin(starting: Promise<boolean>): void }) {
  const start = useCluster((state) => state.start);
  const [seed, setSeed] = useState((start?.seed ?? 41) + 1);
  const [managers, setManagers] = useState(start?.managers ?? 0);
  const [profile, setProfile] = useState<TimingProfile>(start?.profile ?? 'docker');
  const [preVote, setPreVote] = useState(start?.preVote ?? false);
  if (!start) return null;
  const other = withSetting(start, { seed, managers, profile, preVote });
  const left = settingText(start, other);
  const right = settingText(other, start);
  const { title, seed: ownSeed } = start;
  const submit = () => {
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
    <Form onSubmit={submit} aria-label={t`Another seed or setting`}>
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
        <SelectField
          label={t`Election timeout`}
          value={profile}
          options={Object.entries(PROFILE_LABELS)}
          onChange={(chosen) => setProfile(chosen as TimingProfile)}
          className="desktop:h-9"
        />
        <Checkbox className="h-9 gap-2 text-small text-t2 phone:h-11" checked={preVote} onChange={setPreVote} isNeutral>
          {t`Pre-vote`}
        </Checkbox>
        <Button variant="primary" size="large" type="submit" disabled={disabled || left === settingText(start, start)}>
          {t`Compare`}
        </Button>
      </div>
    </Form>
  );
}
