/** Exports the scene of this frame for the dialog that has opened it (`player/handout/use-frame-export.tsx`). */
import type { ExportJob } from '../../../components/export-job.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { firstPaint, nextFrame } from '../../../state/first-paint.ts';
import type { FrameExport, FrameMessage } from '../../../state/scene-frame.ts';
import { isBusy, usePresenter } from '../presenter-state.ts';
import { sceneClip, stepPictures } from './scene-files.ts';

/** A page on a disk has no origin to name. The files show only the lesson that the parent has put into the URL. */
const tell = (message: FrameMessage): void => window.parent.postMessage(message, '*');

export async function exportToParent(wanted: FrameExport): Promise<void> {
  // The parent cancels by removing the frame.
  const job: ExportJob = {
    signal: new AbortController().signal,
    onProgress: (progress) => tell({ swarmscope: 'export-progress', progress }),
  };
  try {
    job.onProgress({ share: 0 });
    // The pictures are for paper.
    if (wanted === 'pictures') useCluster.getState().setTheme('light');
    await firstPaint;
    while (isBusy(usePresenter.getState())) await nextFrame();
    const { failure } = usePresenter.getState();
    if (failure) throw new Error(failure);
    tell({ swarmscope: 'exported', files: wanted === 'pictures' ? await stepPictures(job) : [await sceneClip(job)] });
  } catch (error) {
    tell({ swarmscope: 'export-failed', reason: error instanceof Error ? error.message : String(error) });
  }
}
