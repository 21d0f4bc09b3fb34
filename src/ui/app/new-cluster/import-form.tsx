/** The form in which the user reviews an imported stack or swarm, before it replaces the cluster. */

import { plural, t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { Rocket } from 'lucide-react';
import { type FormEvent, type JSX, useEffect, useRef } from 'react';
import type { ImportPlan } from '../../../protocol/worker-messages.ts';
import { Button } from '../../components/button.tsx';
import { Checkbox } from '../../components/fields.tsx';
import { isAutosaved } from '../../state/activity/first-record.ts';
import { useDialog } from '../../state/dialog.ts';
import { Differences } from './differences.tsx';
import { FormFooter } from './form-footer.tsx';
import { ImportDetails, NameField } from './import-details.tsx';
import { backToOpen, chooseMerging, chooseStack, confirmImport, openAlternative, useImport } from './import-state.ts';
import { LinkSelect } from './link-select.tsx';
import { useOpenDialog } from './open-state.ts';
import { ServiceList } from './service-list.tsx';

export function ImportForm(): JSX.Element {
  const { plan, source } = useImport();
  const activity = useOpenDialog((state) => state.progressText);
  const failure = useDialog((state) => state.failure);
  const confirm = useRef<HTMLButtonElement>(null);
  // The control that led to the review has gone, and the focus with it.
  useEffect(() => {
    if (plan && !document.activeElement?.closest('dialog form')) confirm.current?.focus();
  }, [plan]);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (plan && !activity) void confirmImport(plan);
  };
  const isSwarm = plan !== null && !plan.start.imported;
  const kept = isAutosaved()
    ? t`Your present cluster stays under My work.`
    : t`This replaces the cluster that is running now.`;
  return (
    <form onSubmit={submit}>
      {isSwarm ? (
        <>
          <h3 className="text-large font-bold wrap-anywhere">{plan.start.title}</h3>
          {plan.notes.length > 0 && <Differences notes={plan.notes} className="border-t border-line pt-2" />}
        </>
      ) : (
        <StackReview plan={plan} />
      )}
      {source?.alternatives && (
        <button
          type="button"
          onClick={openAlternative}
          className="py-1 text-small text-accent hover:underline phone:min-h-11"
        >
          {source.alternatives.label}
        </button>
      )}
      <FormFooter failure={failure} hint={activity || (plan ? kept : '')}>
        <div className="flex items-center gap-2">
          <Button variant="quiet" onClick={backToOpen}>{t`Back`}</Button>
          <Button
            ref={confirm}
            type="submit"
            variant="primary"
            size="large"
            {...(!isSwarm && { icon: Rocket })}
            aria-busy={activity !== ''}
            disabled={!plan}
          >
            {!isSwarm
              ? plan?.buildCommands
                ? t`Build and deploy`
                : t`Deploy`
              : plan.notes.length > 0
                ? t`Import anyway`
                : t`Import`}
          </Button>
        </div>
      </FormFooter>
    </form>
  );
}

/** Without a plan, the chosen stack is being tried or was refused, and another can be chosen. */
function StackReview({ plan }: { plan: ImportPlan | null }): JSX.Element {
  const { source, stack, merges } = useImport();
  const { stacks = [], host } = source ?? {};
  const further = stacks[stack ?? 0]?.slice(1).join(', ');
  const files =
    stacks.length > 1 ? (
      <LinkSelect
        name={t`Stack file`}
        value={String(stack)}
        options={stacks.map((paths, index) => [
          String(index),
          (index === stack && !merges ? paths.slice(0, 1) : paths).join(' + '),
        ])}
        onChange={(index) => void chooseStack(Number(index))}
      />
    ) : (
      <span translate="no">{(plan?.start.imported?.stackFiles ?? stacks[0])?.join(' + ')}</span>
    );
  const count = plan?.services ? plural(plan.services.length, { one: '# service', other: '# services' }) : t`A stack`;
  return (
    <>
      <p className="-mt-2 text-small text-t2 wrap-anywhere">
        <Trans>
          {count}, from {files}.
        </Trans>{' '}
        {host ? t`The stack came from ${host}.` : t`Nothing is uploaded.`}
      </p>
      {further && (
        <div className="mt-2">
          <Checkbox checked={merges} onChange={(isOn) => void chooseMerging(isOn)} className="gap-2 phone:min-h-11">
            {t`Merge ${further}`}
          </Checkbox>
          <p className="pl-6 text-small text-t2">{t`docker stack deploy reads only the files that you name with -c.`}</p>
        </div>
      )}
      {plan ? (
        <>
          <ServiceList lines={plan.services ?? []} dockerfiles={plan.dockerfiles ?? []} />
          {plan.changes?.map((change) => (
            <p key={change} className="mt-3 text-small wrap-anywhere">
              {change}
            </p>
          ))}
          <ImportDetails plan={plan} />
        </>
      ) : (
        <NameField />
      )}
    </>
  );
}
