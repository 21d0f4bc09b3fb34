/**
 * The side panel of the failure test, which runs experiments (one fault each) on copies of the cluster. The panel shows
 * the progress, and then the report.
 */
import { t } from '@lingui/core/macro';
import { type JSX, type KeyboardEvent, type ReactNode, useEffect, useRef } from 'react';
import type { FailureReport, FailureTestProgress } from '../../../protocol/failure-test.ts';
import {
  cancelFailureTest,
  closeFailureTest,
  leaveExperiment,
  runFailureTest,
  TEST_PANEL_ID,
} from '../../actions/failure-test.ts';
import { Alert } from '../../components/alert.tsx';
import { Button, CloseButton } from '../../components/button.tsx';
import { Menu } from '../../components/menu.tsx';
import { ProgressBar } from '../../components/progress-bar.tsx';
import { accentNote, dangerNote } from '../../components/surfaces.ts';
import { WithCode } from '../../components/with-code.tsx';
import { timeText } from '../../narration/time-text.ts';
import { useChecklist } from '../../state/checklist.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { openDialog } from '../../state/dialog.ts';
import { type TestResult, useFailureTest } from '../../state/failure-test.ts';
import { Disclosure } from './disclosure.tsx';
import { ExportMenu } from './export-menu.tsx';
import { ProblemList } from './problem-list.tsx';
import type { ApplyFixProps } from './remedies.tsx';
import { ReportScope } from './report-scope.tsx';
import type { ShowInFileProps } from './show-in-file-button.tsx';

/** `notice` is shown above the report, and is mounted again for each new report. */
export function FailureTestPanel({
  onShowPlace,
  onApply,
  notice,
}: ShowInFileProps & ApplyFixProps & { notice: ReactNode }): JSX.Element {
  const { progress, result, error, isDeploying } = useFailureTest();
  const hasChecklist = useChecklist(({ checklist }) => checklist !== null);
  const panel = useRef<HTMLElement>(null);
  const isRunning = progress !== null || isDeploying;
  // biome-ignore lint/correctness/useExhaustiveDependencies: Run again and Cancel disappear with the focus.
  useEffect(() => {
    // Takes the focus when a test starts or ends, unless the user is typing or in a dialog.
    if (!document.activeElement?.closest('#terminal, input, textarea, dialog')) panel.current?.focus();
  }, [isRunning]);
  const shownResult = isRunning ? null : result;
  return (
    <section
      ref={panel}
      id={TEST_PANEL_ID}
      aria-label={t`Failure test`}
      tabIndex={-1}
      onKeyDown={closeOnEscape}
      className="flex min-h-0 flex-1 flex-col text-small outline-none wrap-anywhere"
    >
      <div className="flex flex-none flex-wrap items-center gap-1.5 px-3 desktop:py-1.5">
        <CloseButton
          aria-label={t`Close the failure test`}
          shortcut="Escape"
          onClick={closeFailureTest}
          className="phone:order-last desktop:-ml-1"
        />
        <h2 className="mr-auto text-large font-[650]">{t`Failure test`}</h2>
        {!isRunning && <RunAgainButton result={result} />}
        {shownResult && <ExportMenu report={shownResult.report} />}
      </div>
      <Alert message={error} className={`${dangerNote} mx-3 mb-2 flex-none`} />
      {!isRunning && (
        <div role="status" className="flex-none">
          {shownResult && <OutdatedNotice result={shownResult} />}
          {notice}
        </div>
      )}
      <div className="min-h-0 flex-1 space-y-2 overflow-y-auto overscroll-contain px-3 pb-3">
        <p role="status" className="px-1 text-body font-[650]">
          {runningText(isDeploying, progress) ?? shownResult?.report.headline}
        </p>
        {progress && <Progress progress={progress} />}
        {shownResult &&
          (shownResult.report.problems.length > 0 ? (
            <ProblemList report={shownResult.report} onShowPlace={onShowPlace} onApply={onApply} />
          ) : (
            <p className="px-1 empty:hidden">
              <WithCode text={shownResult.report.lead} />
            </p>
          ))}
        {shownResult && <ReportScope report={shownResult.report} onShowPlace={onShowPlace} />}
        {shownResult && hasChecklist && (
          <p className="px-1 text-t2">
            {t`The five promises demand more than this report. A pinned service, for example, does not survive each node.`}
          </p>
        )}
        {shownResult && <Assumptions report={shownResult.report} />}
      </div>
    </section>
  );
}

/** Says what the test is doing, or returns null if it is not running. */
function runningText(isDeploying: boolean, progress: FailureTestProgress | null): string | null {
  if (isDeploying) return t`Deploying the stack again…`;
  if (!progress) return null;
  return progress.isRemedy
    ? t`Trying remedies on copies of the files…`
    : t`Running experiments on copies of the cluster…`;
}

function closeOnEscape(event: KeyboardEvent): void {
  // The keys of an open menu arrive here too, although it lies elsewhere in the document.
  if (event.key !== 'Escape' || !event.currentTarget.contains(event.target as Node)) return;
  event.preventDefault();
  closeFailureTest();
}

const progressText = (number: number, total: number, title: string): string => t`${number} of ${total}: ${title}`;

function Progress({ progress: { done, total, title, isRemedy } }: { progress: FailureTestProgress }): JSX.Element {
  // The first experiment only starts the services, and the report does not count it among the failures.
  const experimentText = done > 0 ? progressText(done, total - 1, title) : title || t`Copying the cluster`;
  const text = isRemedy ? progressText(done + 1, total, title) : experimentText;
  return (
    <div className="space-y-2 px-1">
      <ProgressBar
        aria-label={isRemedy ? t`Remedies` : t`Experiments`}
        aria-valuetext={text}
        value={done}
        max={Math.max(1, total)}
      />
      <div className="flex items-start justify-between gap-2">
        <p className="text-t2">{text}</p>
        <Button size="small" onClick={cancelFailureTest}>{t`Cancel`}</Button>
      </div>
    </div>
  );
}

/**
 * Reruns the test. While an experiment is replayed, it asks which cluster to test: the replay's branch may have a dead
 * node, but the user may also have tried a remedy there.
 */
function RunAgainButton({ result }: { result: TestResult | null }): JSX.Element {
  const isWatching = useCluster(({ branch }) => result?.watched[branch] !== undefined);
  if (!isWatching) return <Button size="small" onClick={() => void runFailureTest()}>{t`Run again`}</Button>;
  const items = [
    { label: t`On the tested cluster`, onAction: () => void leaveExperiment().then(runFailureTest) },
    { label: t`On this branch, after the experiment`, onAction: () => void runFailureTest() },
  ];
  return <Menu size="small" placement="bottom end" sections={[{ items }]}>{t`Run again`}</Menu>;
}

/** Shows a notice if the cluster on screen is not the one that the report describes. */
function OutdatedNotice({ result: { report, branch, isOutdated, watched } }: { result: TestResult }): ReactNode {
  const shownBranch = useCluster((state) => state.branch);
  const title = report.experiments.find(({ id }) => id === watched[shownBranch])?.title;
  const time = timeText(report.at, 0);
  const text = title
    ? t`This branch repeats "${title}".`
    : shownBranch !== branch
      ? t`This report is of another branch, at ${time}.`
      : isOutdated && t`This report is of an earlier time, ${time}. Services or nodes have changed since.`;
  return (
    text && (
      <Notice text={text}>
        {title && (
          <Button size="small" tooltip={t`Show the cluster that was tested`} onClick={() => void leaveExperiment()}>
            {t`Go back`}
          </Button>
        )}
      </Notice>
    )
  );
}

export function Notice({ text, children }: { text: string; children: ReactNode }): JSX.Element {
  return (
    <p className={`mx-3 mb-2 flex items-center justify-between gap-2 ${accentNote}`}>
      {text}
      {children}
    </p>
  );
}

function Assumptions({ report: { assumed, assumptions, caveat } }: { report: FailureReport }): JSX.Element {
  const canChange = useCluster(({ start }) => start?.imported !== undefined);
  return (
    <div className="border-t border-line px-1 pt-1 text-t2">
      {assumptions.length > 0 && (
        <Disclosure
          summary={
            <span>
              {assumed ? t`Assumed: ${assumed}.` : t`The results rest on assumptions.`}{' '}
              <b className="text-accent">{t`Review`}</b>
            </span>
          }
        >
          {canChange && (
            <Button size="small" onClick={() => openDialog('assumptions')}>{t`Change the assumptions`}</Button>
          )}
          <ul>
            {[...new Set(assumptions)].map((sentence) => (
              <li key={sentence} className="ml-4 list-disc pb-1">
                {sentence}
              </li>
            ))}
          </ul>
        </Disclosure>
      )}
      <p>{caveat}</p>
    </div>
  );
}
