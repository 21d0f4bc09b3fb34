/** The Open dialog: takes a file, folder, link or text, and lists saved work. A question or a review may follow. */
import { t } from '@lingui/core/macro';
import { Files, FolderOpen } from 'lucide-react';
import { type JSX, useEffect, useRef } from 'react';
import { Button } from '../../components/button.tsx';
import { choice, fieldClass } from '../../components/control-classes.ts';
import { Dialog } from '../../components/dialog.tsx';
import { FileButton } from '../../components/file-button.tsx';
import { WorkList } from '../../features/sharing/autosave/my-work.tsx';
import { Failure } from '../../player/controls/failure.tsx';
import { isAutosaved } from '../../state/activity/first-record.ts';
import { isPhoneNow } from '../../state/breakpoints.ts';
import { useCapability } from '../../state/capabilities.ts';
import { closeDialog, useDialog } from '../../state/dialog.ts';
import { FormingDialog } from '../new-cluster/forming-dialog.tsx';
import { ImportForm } from '../new-cluster/import-form.tsx';
import { backToOpen, cancelImport, importLinkedStack, useImport } from '../new-cluster/import-state.ts';
import { enterOpenText, type Question, runOpenStep, useOpenDialog } from '../new-cluster/open-state.ts';
import { openFiles, openTyped } from './open-input.ts';

export default function OpenDialog(): JSX.Element {
  const canReplace = useCapability('scenarios');
  const failure = useDialog((state) => state.failure);
  const question = useOpenDialog((state) => state.question);
  const isReview = useImport(({ plan, source }) => plan !== null || Boolean(source?.stacks.length));
  const stackName = useImport(
    ({ plan, stackName, source }) => stackName?.trim() || (plan?.start.imported?.name ?? source?.name),
  );
  useEffect(() => void (canReplace && importLinkedStack()), [canReplace]);

  return (
    <>
      <Dialog
        title={(isReview && stackName) || t`Open`}
        onClose={closeDialog}
        width={isReview ? 'w-[800px]' : 'w-[760px]'}
      >
        {!canReplace ? (
          <Failure message={failure || t`This page shows a real swarm, so it imports no stack.`} />
        ) : isReview ? (
          <ImportForm />
        ) : question ? (
          <QuestionForm key={question.text} {...question} failure={failure} />
        ) : (
          <Inputs failure={failure} />
        )}
      </Dialog>
      <FormingDialog title={t`New cluster`} onCancel={cancelImport} />
    </>
  );
}

function Inputs({ failure }: { failure: string }): JSX.Element {
  const { text, progressText, outcome } = useOpenDialog();
  const field = useRef<HTMLTextAreaElement>(null);
  // A phone's keyboard would cover My work.
  useEffect(() => void (isPhoneNow() || field.current?.focus()), []);
  return (
    <>
      <p className="mb-3 text-t2">{t`A saved cluster, a Compose file, the source folder of your Node.js app, a tutorial or lab sheet, a lesson, an assignment, or any other file from Swarmscope. Your files stay in this browser.`}</p>
      <div className="mb-3 flex flex-wrap items-center gap-2">
        <FileButton icon={Files} onChoose={openFiles}>{t`Choose files`}</FileButton>
        <FileButton icon={FolderOpen} onChoose={openFiles} takes="folder">{t`Choose a folder`}</FileButton>
        <span className="text-t2 phone:hidden">{t`or drop them here`}</span>
      </div>
      <label htmlFor="open-text" className="mb-1 block font-[650]">{t`Or paste a link or text`}</label>
      <div className="flex items-end gap-2">
        <textarea
          ref={field}
          id="open-text"
          data-begin-here={isPhoneNow() ? undefined : ''}
          value={text}
          readOnly={progressText !== ''}
          onChange={({ target }) => enterOpenText(target.value)}
          onKeyDown={(event) => {
            // Enter opens a single address or path. In any other text, it adds a line.
            if (event.key !== 'Enter' || event.shiftKey || !/^[^\s/]*\/\S+$/.test(text.trim())) return;
            event.preventDefault();
            openTyped();
          }}
          rows={4}
          autoCapitalize="off"
          spellCheck={false}
          className={`${fieldClass} min-w-0 flex-1 py-2 font-mono text-small`}
        />
        <Button
          variant="primary"
          disabled={text.trim() === ''}
          aria-busy={progressText !== ''}
          onClick={() => progressText || openTyped()}
        >{t`Open`}</Button>
      </div>
      <Failure message={failure} />
      <p role="status" className="mt-2 font-semibold">
        {progressText || outcome}
      </p>
      {isAutosaved() && (
        <section aria-labelledby="my-work" className="mt-4">
          <h3 id="my-work" className="mb-1 text-large font-bold">{t`My work`}</h3>
          <WorkList />
        </section>
      )}
    </>
  );
}

function QuestionForm({ text, answers, failure }: Question & { failure: string }): JSX.Element {
  const group = useRef<HTMLFieldSetElement>(null);
  useEffect(() => group.current?.querySelector('button')?.focus(), []);
  return (
    <fieldset ref={group} className="min-w-0 wrap-anywhere">
      <legend className="mb-2 text-large font-bold">{text}</legend>
      <Failure message={failure} />
      {answers.map(({ label, about, step }) => (
        <button
          key={label}
          type="button"
          data-begin-here
          onClick={() => void runOpenStep(t`Loading…`, step)}
          className={`${choice} mb-2 block px-3 py-2.5`}
        >
          <span className="block font-semibold">{label}</span>
          <span className="block text-small text-t2">{about}</span>
        </button>
      ))}
      <Button onClick={backToOpen}>{t`Back`}</Button>
    </fieldset>
  );
}
