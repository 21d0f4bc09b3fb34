/** `Why not on this machine?`: the scheduler's reason, and the smallest change that would bring the task there, tried on a copy of the world. */
import { t } from '@lingui/core/macro';
import { useId, useState } from 'react';
import type { Fault } from '../../../protocol/faults.ts';
import type { Fit, TriedChange } from '../../../protocol/fit.ts';
import { commandHost } from '../../actions/actions.ts';
import { reasonText } from '../../narration/reason-text.ts';
import { usePanels } from '../../state/panels.ts';
import { taskWithId } from '../../state/rows.ts';
import { typeCommand } from '../../state/terminal-sessions.ts';
import { call, causeFault } from '../../state/worker-client.ts';
import { useWorld } from '../../state/world.ts';

export function WhyNot({ task, preferred }: { task: string; preferred?: string | undefined }) {
  const here = useWorld((state) => taskWithId(state.snapshot, task)?.machine ?? null);
  const names = useWorld((state) => state.snapshot?.nodes.map(({ machine }) => machine).join(' ') ?? '');
  const [fit, setFit] = useState<Fit | 'trying' | null>(null);
  const id = useId();
  const others = [...new Set(names.split(' '))].filter((name) => name !== '' && name !== here);
  const [chosen, setChosen] = useState(preferred);
  const machine = chosen && others.includes(chosen) ? chosen : others[0];
  if (!machine) return null;
  const find = async () => {
    setFit('trying');
    setFit((await call<'make-fit'>({ call: 'make-fit', task, machine })).fit);
  };
  return (
    <div className="mt-3 border-t border-line pt-3">
      <div className="flex flex-wrap items-center gap-2 text-small">
        <label htmlFor={id}>{t`Why not on`}</label>
        <select
          id={id}
          value={machine}
          onChange={(event) => {
            setChosen(event.target.value);
            setFit(null);
          }}
          className="h-8 rounded-control border border-line2 bg-stage px-2 max-[720px]:h-11"
        >
          {others.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
        <button
          type="button"
          disabled={fit === 'trying'}
          onClick={() => void find()}
          className="h-8 rounded-control border border-line2 px-3 hover:bg-raise max-[720px]:h-11"
        >
          {t`What would change that?`}
        </button>
      </div>
      <div role="status" className="mt-2 text-body">
        {fit === 'trying' ? t`It is tried on a copy of the world.` : fit && <FitWords fit={fit} />}
      </div>
    </div>
  );
}

function FitWords({ fit }: { fit: Fit }) {
  const { refusal, changes, machine, task, isHere } = fit;
  if (isHere)
    return (
      <p>
        {task} {t`is there.`}
      </p>
    );
  return (
    <>
      <p>
        {refusal ? (
          <>
            <b className="font-[650]">
              {machine} {t`may not have it:`}
            </b>{' '}
            {reasonText(refusal.words)}
            {refusal.also.map(([, words]) => t`, and ${reasonText(words)}`)}.
          </>
        ) : (
          <>
            <b className="font-[650]">
              {t`It fits on`} {machine}
              {';'}
            </b>{' '}
            {t`swarm preferred another, and does not move healthy tasks.`}
          </>
        )}
      </p>
      {changes.length === 0 && (
        <p className="mt-1 text-t2">{t`No single change of labels, sizes, ports or power helps.`}</p>
      )}
      {changes.map((change) => (
        <Change key={change.words} change={change} fit={fit} />
      ))}
    </>
  );
}

const resultWords = ({ result, machine, seconds }: TriedChange, { task, machine: wanted }: Fit): string => {
  if (result === 'here') return t`Tried on a copy: ${task} goes to ${wanted}, after ${seconds.toFixed(1)} s.`;
  if (result === 'fits')
    return t`Tried on a copy: it fits on ${wanted} then, and swarm prefers ${{ machine: String(machine) }}.`;
  return t`Tried on a copy: ${machine ? t`it goes to ${machine}` : t`it stays where it is`}.`;
};

function Change({ change, fit }: { change: TriedChange; fit: Fit }) {
  return (
    <div className="mt-2 border-l-2 border-line2 pl-3">
      <p>
        {change.words.replace(/^./, (letter) => letter.toUpperCase())}. {resultWords(change, fit)}
      </p>
      {change.steps.map((step) => (
        <p key={step} className="font-mono text-small break-words text-t2">
          {step}
        </p>
      ))}
      {change.result !== 'not' && (
        <button
          type="button"
          onClick={() => void carryOut(change.steps)}
          className="mt-1 h-8 rounded-control border border-line2 px-3 text-small hover:bg-raise max-[720px]:h-11"
        >
          {t`Do it`}
        </button>
      )}
    </div>
  );
}

/** Commands are typed into a manager's terminal, faults are caused. */
async function carryOut(steps: readonly string[]): Promise<void> {
  for (const step of steps) {
    const { snapshot } = useWorld.getState();
    const host = snapshot && commandHost(snapshot, usePanels.getState().terminalHost);
    if (step.startsWith('docker ') && host) {
      usePanels.getState().set({ terminalHost: host });
      typeCommand(host, step);
    } else {
      const [kind, machine] = step.split(' ');
      await causeFault({ kind, machine } as Fault);
    }
  }
}
