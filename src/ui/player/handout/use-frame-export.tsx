/** Has a frame play a lesson and export it. The teacher's own cluster stays as it is, and the window's size plays no part. */
import { t } from '@lingui/core/macro';
import { type ReactNode, useRef, useState } from 'react';
import type { ExportJob } from '../../components/export-job.tsx';
import { type Chapters, type FrameExport, type FrameMessage, frameQuery } from '../../state/scene-frame.ts';
import { lessonAddress } from './lesson-address.ts';
import { ScaledFrame } from './scaled-frame.tsx';

/** A frame that the site forbids, or that fails to load, sends no event that says so. */
const START_TIMEOUT_MS = 60_000;

interface FrameExporter {
  /** Must be rendered in sight, since a hidden frame draws nothing. Null between exports. */
  frame: ReactNode;
  run(exports: FrameExport, file: string, chapters: Chapters, job: ExportJob): Promise<File[]>;
}

export function useFrameExport(): FrameExporter {
  const ref = useRef<HTMLIFrameElement>(null);
  const [address, setAddress] = useState<string | null>(null);
  const run: FrameExporter['run'] = async (exports, file, chapters, job) => {
    const listening = new AbortController();
    setAddress(lessonAddress(file, location.href, frameQuery(chapters, { exports })));
    try {
      return await filesFrom(() => ref.current?.contentWindow, job, listening.signal);
    } finally {
      listening.abort();
      setAddress(null);
    }
  };
  const frame = address !== null && (
    <div className="mx-auto mb-3 max-w-[max(320px,calc((100dvh-300px)*16/9))]">
      <ScaledFrame ref={ref} inert title={t`Preview`} src={address} width={1280} height={720} />
    </div>
  );
  return { frame, run };
}

function filesFrom(frameWindow: () => unknown, job: ExportJob, signal: AbortSignal): Promise<File[]> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(
      () => reject(new Error(t`The lesson did not load. The site must allow its own pages in a frame.`)),
      START_TIMEOUT_MS,
    );
    const receive = ({ source, data }: MessageEvent<FrameMessage>): void => {
      if (source !== frameWindow()) return;
      if (data.swarmscope === 'exported') resolve(data.files);
      else if (data.swarmscope === 'export-failed') reject(new Error(data.reason));
      else if (data.swarmscope === 'export-progress') {
        clearTimeout(timer);
        job.onProgress(data.progress);
      }
    };
    addEventListener('message', receive, { signal });
    job.signal.addEventListener('abort', () => reject(job.signal.reason), { signal });
    signal.addEventListener('abort', () => clearTimeout(timer));
  });
}
