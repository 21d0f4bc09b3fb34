/** Lists the values that the import assumed for the running stack, and imports it again with the user's own. */
import { t } from '@lingui/core/macro';
import { type FormEvent, type JSX, useEffect, useRef, useState } from 'react';
import { create } from 'zustand';
import type { Start } from '../../../protocol/start.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { AssumptionList, type Choices, SHORT_LIST_LENGTH } from './assumption-list.tsx';
import { Differences } from './differences.tsx';
import { FormFooter } from './form-footer.tsx';
import { FormingDialog } from './forming-dialog.tsx';
import { InferredCallList } from './inferred-call-list.tsx';
import { markImportSeen, openPlan, readPlanAgain, useLastImport } from './open-plan.ts';

/** The values that are typed and not applied yet. They outlive the dialog, but not their scenario. */
const useDraft = create<{ of: Start | null; choices: Choices }>()(() => ({ of: null, choices: {} }));

export default function AssumptionsDialog(): JSX.Element {
  const start = useCluster((state) => state.start);
  const sessionNumber = useCluster((state) => state.sessionNumber);
  const last = useLastImport((state) => (state.sessionNumber === sessionNumber ? state : null));
  const choices = useDraft((draft) => (draft.of === start ? draft.choices : null)) ?? {};
  const [failure, setFailure] = useState('');
  const [isApplying, setApplying] = useState(false);
  const isCancelled = useRef(false);
  useEffect(markImportSeen, []);
  const { name, assumptions = [] } = start?.imported ?? {};
  const { notes = [], host } = last ?? {};
  const cancel = (): void => {
    isCancelled.current = true;
  };
  const close = (): void => {
    cancel();
    closeDialog();
  };
  const apply = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    if (!start || isApplying) return;
    setApplying(true);
    setFailure('');
    isCancelled.current = false;
    try {
      const plan = await readPlanAgain(start, choices);
      if (isCancelled.current) return;
      await openPlan(plan, notes, host);
      closeDialog();
    } catch (error) {
      if (!isCancelled.current) setFailure((error as Error).message);
    } finally {
      setApplying(false);
    }
  };

  const hint = isApplying
    ? t`Trying it on a separate cluster…`
    : t`Apply imports the stack again and replaces the running cluster. Saved edits to its files are kept. Commands, faults and switches are not repeated.`;
  return (
    <>
      <Dialog title={name ? t`Assumptions about ${name}` : t`Assumptions`} onClose={close} width="w-[860px]">
        <form onSubmit={(event) => void apply(event)}>
          <p className="mb-2 text-t2 wrap-anywhere">
            {host && `${t`The stack came from ${host}.`} `}
            {assumptions.length > 0
              ? t`Its files do not contain the following, so the import has supplied it.`
              : t`No variables, files or node settings were supplied.`}
          </p>
          <AssumptionList
            assumptions={assumptions}
            choices={choices}
            onChange={(changed) => useDraft.setState({ of: start, choices: changed })}
          />
          <InferredCallList isOpen={assumptions.length <= SHORT_LIST_LENGTH} />
          {notes.length > 0 && <Differences notes={notes} className="border-t border-line pt-2" />}
          {assumptions.length > 0 && (
            <FormFooter failure={failure} hint={hint}>
              <Button
                type="submit"
                variant="primary"
                aria-busy={isApplying}
                disabled={Object.keys(choices).length === 0}
              >
                {t`Apply`}
              </Button>
            </FormFooter>
          )}
        </form>
      </Dialog>
      <FormingDialog title={start?.title ?? ''} onCancel={cancel} />
    </>
  );
}
