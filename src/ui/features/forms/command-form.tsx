/** A dialog whose fields build one command. It previews the command, runs it, and shows Docker's error. */
import { t } from '@lingui/core/macro';
import { type JSX, type ReactNode, useEffect, useRef, useState } from 'react';
import type { ButtonResult } from '../../../protocol/buttons.ts';
import { runEffect } from '../../actions/effects.ts';
import { Button } from '../../components/button.tsx';
import { CommandBlock } from '../../components/command-block.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { Form } from '../../components/fields.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { CommandText, errorId, type FieldErrors, FieldErrorsContext } from './form-fields.tsx';

interface Props {
  title: string;
  intro?: string;
  /** Null while the fields change nothing. */
  command: string | null;
  /** Where the command runs. The default is a manager. */
  host?: string;
  /** Validation errors. They appear only after the first attempt to submit. */
  errors: FieldErrors;
  /** The label of the submit button. */
  submit: string;
  run?: (command: string) => Promise<ButtonResult>;
  /** A further button, on the left. */
  aside?: ReactNode;
  children: ReactNode;
}

export function CommandForm(props: Props): JSX.Element {
  const { title, intro, command, host = null, errors, children } = props;
  const lacksManager = useCluster(({ snapshot }) => host === null && !snapshot?.quorum);
  const [wasSubmitted, setSubmitted] = useState(false);
  const [failure, setFailure] = useState({ command: '', output: '' });
  const [isRunning, setRunning] = useState(false);
  const form = useRef<HTMLFormElement>(null);
  const shownErrors = wasSubmitted && !isRunning ? errors : {};

  const submit = async (): Promise<void> => {
    if (isRunning || command === null) return;
    setSubmitted(true);
    const [firstInvalidField] = Object.keys(errors);
    if (firstInvalidField) return form.current?.querySelector<HTMLElement>(`[name="${firstInvalidField}"]`)?.focus();
    setRunning(true);
    const { exit, output } = await (props.run?.(command) ?? runEffect({ type: 'command', host, command }));
    // The user may have closed this dialog and opened another.
    if (!form.current) return;
    if (exit === 0) return closeDialog();
    setRunning(false);
    setFailure({ command, output });
  };
  useEffect(() => form.current?.querySelector<HTMLElement>('button, input, select')?.focus(), []);

  return (
    <Dialog title={title} onClose={closeDialog} width="w-[460px]">
      <Form ref={form} onSubmit={() => void submit()} noValidate className="grid grid-cols-1 gap-2.5">
        {intro && <p className="text-small text-t2">{intro}</p>}
        <FieldErrorsContext value={shownErrors}>{children}</FieldErrorsContext>
        <CommandBlock className="min-h-13 px-3 py-2">
          {command === null ? t`Nothing has changed yet.` : <CommandText command={command} />}
        </CommandBlock>
        <div role="alert" className="grid gap-1 text-small wrap-anywhere text-danger empty:hidden">
          {Object.entries(shownErrors).map(([name, message]) => (
            <p key={name} id={errorId(name)}>
              {message}
            </p>
          ))}
          {failure.command === command && <p>{failure.output}</p>}
          {lacksManager && <p>{t`This needs a running manager. Add a manager node or start one first.`}</p>}
        </div>
        <div className="flex flex-wrap gap-2">
          {props.aside}
          <Button variant="quiet" className="ml-auto" onClick={closeDialog}>
            {isRunning ? t`Close` : t`Cancel`}
          </Button>
          <Button type="submit" variant="primary" disabled={lacksManager || command === null}>
            {isRunning ? t`Waiting for an answer…` : props.submit}
          </Button>
        </div>
      </Form>
    </Dialog>
  );
}
