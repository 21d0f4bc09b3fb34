/** The checklist's part of the workspace: the cause of a broken promise with its remedies, or the way to real hosts. */
import { t } from '@lingui/core/macro';
import { Download } from 'lucide-react';
import { type JSX, type ReactNode, useEffect, useState } from 'react';
import type { Breach, PromiseId, Remedy } from '../../../protocol/checklist.ts';
import { homePath } from '../../../protocol/host-files.ts';
import type { ExportStep } from '../../../protocol/project-plan.ts';
import { applyRemedy, findRemedies } from '../../actions/checklist.ts';
import { downloadProject, exportedProject, useDeployment } from '../../actions/project.ts';
import { withChecklistError } from '../../actions/watch-breach.ts';
import { Alert } from '../../components/alert.tsx';
import { Button, CloseButton } from '../../components/button.tsx';
import { CodeLines } from '../../components/code.tsx';
import { CommandBlock } from '../../components/command-block.tsx';
import { well } from '../../components/surfaces.ts';
import { WithCode } from '../../components/with-code.tsx';
import { shownVerdict, useChecklist, useEditedFile } from '../../state/checklist.ts';
import { nameIn, openWorkspace, useWorkspace } from '../../state/workspace.ts';
import { ScrollCue } from '../../views/shared/scroll-cue.tsx';
import { useMarkOfCause } from './cause-mark.ts';
import { isReadyForHosts, promiseName } from './checklist-words.ts';
import { withCloseContext } from './close-context.ts';
import { Diff } from './remedies.tsx';

export default function ChecklistPanel(): ReactNode {
  const verdict = useChecklist(shownVerdict);
  const isEdited = useEditedFile() !== undefined;
  const isDone = useChecklist(isReadyForHosts) && !isEdited;
  const error = useChecklist((state) => state.error);
  useMarkOfCause();
  if (!verdict?.breach && !isDone && !error) return null;
  return (
    <section
      aria-label={t`Checklist`}
      className={`${well} mx-3 mt-2 flex max-h-[55%] flex-none flex-col gap-1.5 overflow-y-auto overscroll-contain px-3 py-2.5 text-small wrap-anywhere`}
    >
      <Alert message={error} className="font-medium text-danger" />
      {verdict?.breach && <BrokenPromise key={verdict.id} promise={verdict.id} breach={verdict.breach} />}
      {isDone && <WayOut />}
    </section>
  );
}

function BrokenPromise({ promise, breach }: { promise: PromiseId; breach: Breach }): JSX.Element {
  const { cause, advice, place } = breach;
  const isRunning = useChecklist((state) => state.isRunning);
  const host = useChecklist(({ checklist }) => checklist?.host);
  const { remedies = [], whyNone } = useChecklist((state) => state.remedies[promise]) ?? {};
  const isAsked = useChecklist((state) => promise in state.remedies);
  const [opened, setOpened] = useState<string | null>(null);
  const file = useWorkspace((state) =>
    place && state.host === host ? nameIn(state.folder, homePath(place.file)) : null,
  );
  const isOpen = useWorkspace((state) => file !== null && state.file === file);
  const line = place?.line ?? 0;
  useEffect(() => {
    if (!isRunning && !isAsked) void findRemedies(promise);
  }, [isRunning, promise, isAsked]);
  const remedy = remedies.find(({ label }) => label === opened);
  const hasNone = whyNone !== undefined && remedies.length === 0;
  const name = promiseName(promise);
  return (
    <>
      <p hidden={remedy !== undefined} className="-mb-1.5 text-t2">{t`Found by the test of “${name}”, on a copy:`}</p>
      <div hidden={remedy !== undefined} className="flex items-start justify-between gap-2">
        <h3 className="py-0.5 text-body leading-5 font-bold">
          <WithCode text={cause} />
        </h3>
        {place && (
          <Button
            size="small"
            variant="quiet"
            tooltip={t`Show in the file`}
            onClick={() => void withChecklistError(() => openWorkspace({ host, file: homePath(place.file), line }))}
            className="-mr-1.5"
          >
            {isOpen ? t`Line ${line}` : `${place.file.replace(/.*\//, '')}:${line}`}
          </Button>
        )}
      </div>
      {remedies.map(({ label, summary }) => (
        <p key={label} hidden={remedy && label !== opened} className="flex items-center gap-2 text-t2">
          <Button
            size="small"
            aria-pressed={label === opened}
            onClick={() => setOpened(label === opened ? null : label)}
            className="h-7"
          >
            {label}
          </Button>
          <span className="flex-1">{remedy ? t`Tried on a copy` : <WithCode text={summary} />}</span>
          {remedy && <CloseButton size="small" aria-label={t`Back to all remedies`} onClick={() => setOpened(null)} />}
        </p>
      ))}
      {whyNone === undefined && !remedy && (
        <p role="status" className="leading-7 text-t2">{t`Trying remedies on copies of the files…`}</p>
      )}
      {remedy && <RemedyDetails remedy={remedy} />}
      {hasNone && advice && (
        <p>
          <b>{t`Advice, not tried`}:</b> <WithCode text={advice} />
        </p>
      )}
      {hasNone && whyNone && (
        <p className="text-t2">
          <WithCode text={whyNone} />
        </p>
      )}
    </>
  );
}

function RemedyDetails({ remedy }: { remedy: Remedy }): JSX.Element {
  const { words, price, changes, commands, afterwards } = remedy;
  const isDeploying = useDeployment((state) => state.isRunning);
  return (
    <>
      <Scrolling>
        {commands.length > 0 && <Commands lines={commands} />}
        {changes.map(({ file, diff }) => (
          <Diff key={file} file={file} diff={withCloseContext(diff)} />
        ))}
        {afterwards.length > 0 && <Commands lines={afterwards} />}
        <p>
          <WithCode text={words} />
        </p>
      </Scrolling>
      <p>
        <b>{t`Price:`}</b> <WithCode text={price.join(' ')} />
      </p>
      <div className="flex items-center justify-between gap-2 text-t2">
        {t`Type it yourself, or:`}
        <Button variant="inviting" aria-disabled={isDeploying} onClick={() => isDeploying || void applyRemedy(remedy)}>
          {t`Apply and deploy`}
        </Button>
      </div>
    </>
  );
}

/** Takes the height that the card's other parts leave. The workspace hides its warnings meanwhile. */
function Scrolling({ children }: { children: ReactNode }): JSX.Element {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
    <div data-needs-room tabIndex={0} className="min-h-20 space-y-1.5 overflow-y-auto">
      {children}
      <ScrollCue isAtSide />
    </div>
  );
}

function Commands({ lines }: { lines: readonly string[] }): JSX.Element {
  return (
    <CommandBlock>
      <CodeLines className="font-mono text-small whitespace-pre-wrap">{lines.join('\n')}</CodeLines>
    </CommandBlock>
  );
}

function WayOut(): JSX.Element {
  const [steps, setSteps] = useState<readonly ExportStep[] | null>(null);
  const toggle = async (): Promise<void> => setSteps(steps ? null : (await exportedProject()).steps);
  return (
    <>
      <h3 className="py-0.5 text-body leading-5 font-bold">{t`Take it to real hosts.`}</h3>
      <div className="flex flex-wrap gap-2">
        <Button size="small" icon={Download} onClick={() => void downloadProject()} className="h-7">
          {t`Download project`}
        </Button>
        <Button
          size="small"
          aria-pressed={steps !== null}
          onClick={() => void withChecklistError(toggle)}
          className="h-7"
        >
          {t`Commands for real hosts`}
        </Button>
      </div>
      {steps && (
        <Scrolling>
          {steps.map(({ text, commands, places }) => (
            <div key={text} className="space-y-1">
              <p>
                <WithCode text={text} />
              </p>
              {commands && <Commands lines={commands} />}
              {places?.map((place) => (
                <p key={place}>
                  <WithCode text={place} />
                </p>
              ))}
            </div>
          ))}
        </Scrolling>
      )}
    </>
  );
}
