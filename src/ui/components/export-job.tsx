/** Runs a long export, such as a video, and downloads its file. The dialog is modal, so no click can disturb it. */
import { t } from '@lingui/core/macro';
import { type JSX, type ReactNode, useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { shallow } from 'zustand/shallow';
import { Alert } from './alert.tsx';
import { Button } from './button.tsx';
import { Dialog } from './dialog.tsx';
import { downloadBlob } from './download.ts';
import { ProgressBar } from './progress-bar.tsx';
import { useOnce } from './use-once.ts';

interface Progress {
  /** From 0 to 1. */
  share: number;
  /** The length of a clip so far. */
  seconds: number;
}

export interface ExportJob {
  signal: AbortSignal;
  onProgress(change: Partial<Progress>): void;
}

/** Resolves to the file to download, or to a message if it has delivered its result itself. */
type Make = (job: ExportJob) => Promise<File | string>;

interface Props {
  title: string;
  intro: string;
  width?: string;
  /** Renders settings or a preview, above the buttons. */
  details?(isBusy: boolean): ReactNode;
  /** An export that starts without a click. */
  startsWith?: Make | undefined;
  onClose(): void;
  /** Renders the buttons that start an export. */
  children(start: (make: Make) => Promise<void>): ReactNode;
}

const NO_PROGRESS: Progress = { share: 0, seconds: 0 };

/** The export is cancelled when the component unmounts. */
export function ExportJobDialog(props: Props): JSX.Element {
  const { title, intro, width = 'w-[460px]', details, startsWith, onClose, children } = props;
  const [job, setJob] = useState<AbortController | null>(null);
  const [{ share, seconds }, setProgress] = useState(NO_PROGRESS);
  const [status, setStatus] = useState<{ text?: string; failure?: string }>({});
  useEffect(() => () => job?.abort(), [job]);
  const onProgress: ExportJob['onProgress'] = (change) =>
    setProgress((before) => (shallow(before, { ...before, ...change }) ? before : { ...before, ...change }));
  const start = async (make: Make): Promise<void> => {
    const controller = new AbortController();
    const { signal } = controller;
    setJob(controller);
    setProgress(NO_PROGRESS);
    setStatus({ text: t`Exporting… Keep this tab in front.` });
    try {
      const file = await make({ signal, onProgress });
      signal.throwIfAborted();
      setStatus({ text: typeof file === 'string' ? file : save(file) });
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      setStatus(signal.aborted ? { text: t`The export was cancelled.` } : { failure: t`The export failed. ${reason}` });
    }
    // An Escape right after the download must close the dialog, and not cancel the finished export.
    flushSync(() => setJob(null));
  };
  useOnce(() => startsWith && start(startsWith));
  const cancel = job && (() => job.abort());
  return (
    <Dialog title={title} width={width} onClose={cancel ?? onClose}>
      <p className="mb-3 text-t2">{intro}</p>
      {details?.(job !== null)}
      {!cancel && <p className="flex flex-wrap gap-2">{children(start)}</p>}
      {cancel && (
        <div className="flex items-center gap-3">
          <ProgressBar aria-label={t`Export`} value={share} max={1} className="min-w-0 flex-1" />
          {seconds > 0 && <span className="text-small text-t2 tabular-nums">{t`${seconds} s of video`}</span>}
          <Button autoFocus onClick={cancel}>{t`Cancel`}</Button>
        </div>
      )}
      <p role="status" className="mt-2 text-small text-t2 wrap-anywhere">
        {status.text}
      </p>
      <Alert message={status.failure} className="text-small text-danger" />
    </Dialog>
  );
}

function save(file: File): string {
  const { name } = file;
  downloadBlob(name, file);
  return t`Saved as ${name}.`;
}
