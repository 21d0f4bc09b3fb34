/** Offers a scene's export as pictures or as a clip. */
import { t } from '@lingui/core/macro';
import { Images, Video } from 'lucide-react';
import type { JSX } from 'react';
import { createPortal } from 'react-dom';
import { Button } from '../../../components/button.tsx';
import { ExportJobDialog } from '../../../components/export-job.tsx';
import { usePresenter } from '../presenter-state.ts';
import { sceneClip, scenePictures } from './scene-files.ts';

export default function ExportDialog({ onClose }: { onClose: () => void }): JSX.Element {
  const isImprovising = usePresenter(({ status }) => status === 'improvising');
  const intro = isImprovising
    ? t`The export replays the scene, which would discard your changes to the cluster. Close this dialog and return to the scene with Page Down first.`
    : t`Save a zip with a picture of each question and answer, or a clip for your slides: MP4 if this browser can encode it, else GIF.`;
  // The presenter's bar is `aria-busy` while a step plays, which would silence the status.
  return createPortal(
    <ExportJobDialog title={t`Export this scene`} intro={intro} onClose={onClose}>
      {(start) => (
        <>
          <Button autoFocus icon={Images} disabled={isImprovising} onClick={() => start(scenePictures)}>
            {t`Pictures`}
          </Button>
          <Button icon={Video} disabled={isImprovising} onClick={() => start(sceneClip)}>{t`Clip`}</Button>
        </>
      )}
    </ExportJobDialog>,
    document.body,
  );
}
