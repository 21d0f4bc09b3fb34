/** Starts a scene's export and shows its progress. Being modal, it keeps the pointer and the clicker away from the scene. */
import { t } from '@lingui/core/macro';
import { Images, Video } from 'lucide-react';
import { type JSX, useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { Alert } from '../../../components/alert.tsx';
import { Button } from '../../../components/button.tsx';
import { Dialog } from '../../../components/dialog.tsx';
import { downloadBlob } from '../../../components/download.ts';
import { usePresenter } from '../presenter-state.ts';
import { sceneClip, scenePictures } from './scene-files.ts';

export default function ExportDialog({ onClose }: { onClose: () => void }): JSX.Element {
  const isImprovising = usePresenter(({ status }) => status === 'improvising');
  const [job, setJob] = useState<AbortController | null>(null);
  const [status, setStatus] = useState<{ text?: string; share?: number; failure?: string }>({});
  useEffect(() => () => job?.abort(), [job]);
  const save = async (make: typeof scenePictures): Promise<void> => {
    const controller = new AbortController();
    const { signal } = controller;
    const onProgress = (share: number): void => setStatus({ text: t`Exporting… Keep this tab in front.`, share });
    setJob(controller);
    onProgress(0);
    try {
      const file = await make({ signal, onProgress });
      signal.throwIfAborted();
      const { name } = file;
      downloadBlob(name, file);
      setStatus({ text: t`Saved as ${name}.` });
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      setStatus(signal.aborted ? { text: t`The export was cancelled.` } : { failure: t`The export failed. ${reason}` });
    }
    setJob(null);
  };
  const cancel = (): void => job?.abort();
  // The presenter's bar is `aria-busy` while a step plays, which would silence the status.
  return createPortal(
    <Dialog title={t`Export this scene`} width="w-[460px]" onClose={job ? cancel : onClose}>
      <p className="mb-3 text-t2">
        {isImprovising
          ? t`The export replays the scene, which would discard your changes to the cluster. Close this dialog and return to the scene with Page Down first.`
          : t`Save a zip with a picture of each question and answer, or a clip for your slides: MP4 if this browser can encode it, else GIF.`}
      </p>
      {job ? (
        <div className="flex items-center gap-3">
          <progress
            aria-label={t`Export`}
            value={status.share}
            className="h-1 min-w-0 flex-1 bg-raise [&::-moz-progress-bar]:bg-accent [&::-webkit-progress-bar]:bg-raise [&::-webkit-progress-value]:bg-accent"
          />
          <Button autoFocus onClick={cancel}>{t`Cancel`}</Button>
        </div>
      ) : (
        <p className="flex gap-2">
          <Button
            autoFocus
            icon={Images}
            disabled={isImprovising}
            onClick={() => save(scenePictures)}
          >{t`Pictures`}</Button>
          <Button icon={Video} disabled={isImprovising} onClick={() => save(sceneClip)}>{t`Clip`}</Button>
        </p>
      )}
      <p role="status" className="mt-2 text-small text-t2 wrap-anywhere">
        {status.text}
      </p>
      <Alert message={status.failure ?? null} className="text-small text-danger" />
    </Dialog>,
    document.body,
  );
}
