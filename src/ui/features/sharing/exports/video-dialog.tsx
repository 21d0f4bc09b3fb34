/** Starts a video export and shows its progress. It is modal, so that the user cannot act while the export rewinds. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Button } from '../../../components/button.tsx';
import { Dialog } from '../../../components/dialog.tsx';
import { ExportProgress, useExportJob } from '../../../components/export-job.tsx';
import { beatsShown, useCluster } from '../../../state/cluster-store.ts';
import { isFollowing } from '../../../state/followed.ts';
import { exportRequestVideo, exportVideo } from './video.ts';

export default function VideoDialog({ name, onClose }: { name: string; onClose: () => void }): JSX.Element {
  const exportJob = useExportJob();
  const { start, cancel } = exportJob;
  const hasStory = useCluster((state) => beatsShown(state).some(({ at, story }) => story && at <= state.snapshot!.now));
  const isFollowingRequest = useCluster(isFollowing);
  return (
    <Dialog title={t`Save a video`} width="w-[460px]" onClose={cancel ?? onClose}>
      <p className="mb-3 text-t2">
        {t`The video replays what has already happened, in the current view. Afterwards you are back at this time.`}
      </p>
      {!cancel && isFollowingRequest && (
        <Button autoFocus onClick={() => start((job) => exportRequestVideo(name, job))}>{t`This request`}</Button>
      )}
      {!cancel && !isFollowingRequest && (
        <p className="flex flex-wrap gap-2">
          {hasStory && (
            <Button onClick={() => start((job) => exportVideo('story', name, job))}>{t`Latest action`}</Button>
          )}
          <Button autoFocus onClick={() => start((job) => exportVideo('recent', name, job))}>
            {t`Last 30 seconds`}
          </Button>
        </p>
      )}
      <ExportProgress {...exportJob} />
    </Dialog>
  );
}
