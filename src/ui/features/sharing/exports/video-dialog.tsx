/** Offers a video of the followed request, of the latest action, or of the last 30 seconds. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Button } from '../../../components/button.tsx';
import { ExportJobDialog } from '../../../components/export-job.tsx';
import { beatsShown, useCluster } from '../../../state/cluster-store.ts';
import { isFollowing } from '../../../state/followed.ts';
import type { MaskTexts } from '../../../views/shared/export/still.ts';
import { exportRequestVideo, exportVideo } from './video.ts';

interface Props {
  name: string;
  mask: MaskTexts;
  onClose(): void;
}

export default function VideoDialog({ name, mask, onClose }: Props): JSX.Element {
  const hasStory = useCluster((state) => beatsShown(state).some(({ at, story }) => story && at <= state.snapshot!.now));
  const isFollowingRequest = useCluster(isFollowing);
  const intro = t`The video replays what has already happened, in the current view. Afterwards you are back at this time.`;
  return (
    <ExportJobDialog title={t`Save a video`} intro={intro} onClose={onClose}>
      {(start) =>
        isFollowingRequest ? (
          <Button
            autoFocus
            onClick={() => start((job) => exportRequestVideo(name, { ...job, mask }))}
          >{t`This request`}</Button>
        ) : (
          <>
            {hasStory && (
              <Button
                onClick={() => start((job) => exportVideo('story', name, { ...job, mask }))}
              >{t`Latest action`}</Button>
            )}
            <Button autoFocus onClick={() => start((job) => exportVideo('recent', name, { ...job, mask }))}>
              {t`Last 30 seconds`}
            </Button>
          </>
        )
      }
    </ExportJobDialog>
  );
}
