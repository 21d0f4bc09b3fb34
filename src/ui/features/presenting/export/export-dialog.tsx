/** Starts a scene's export and shows its progress. It is modal, so that no click can disturb the scene. */
import { t } from '@lingui/core/macro';
import { Images, Video } from 'lucide-react';
import type { JSX } from 'react';
import { createPortal } from 'react-dom';
import { Button } from '../../../components/button.tsx';
import { Dialog } from '../../../components/dialog.tsx';
import { ExportProgress, useExportJob } from '../../../components/export-job.tsx';
import { usePresenter } from '../presenter-state.ts';
import { sceneClip, scenePictures } from './scene-files.ts';

export default function ExportDialog({ onClose }: { onClose: () => void }): JSX.Element {
  const isImprovising = usePresenter(({ status }) => status === 'improvising');
  const exporting = useExportJob();
  const { start, cancel } = exporting;
  // The presenter's bar is `aria-busy` while a step plays, which would silence the status.
  return createPortal(
    <Dialog title={t`Export this scene`} width="w-[460px]" onClose={cancel ?? onClose}>
      <p className="mb-3 text-t2">
        {isImprovising
          ? t`The export replays the scene, which would discard your changes to the cluster. Close this dialog and return to the scene with Page Down first.`
          : t`Save a zip with a picture of each question and answer, or a clip for your slides: MP4 if this browser can encode it, else GIF.`}
      </p>
      {!cancel && (
        <p className="flex gap-2">
          <Button
            autoFocus
            icon={Images}
            disabled={isImprovising}
            onClick={() => start(scenePictures)}
          >{t`Pictures`}</Button>
          <Button icon={Video} disabled={isImprovising} onClick={() => start(sceneClip)}>{t`Clip`}</Button>
        </p>
      )}
      <ExportProgress {...exporting} />
    </Dialog>,
    document.body,
  );
}
