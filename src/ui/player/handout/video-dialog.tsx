/** Saves some chapters of a lesson as a video. */
import { t } from '@lingui/core/macro';
import { Film } from 'lucide-react';
import { type JSX, useState } from 'react';
import { slugOf } from '../../../lib/slug.ts';
import { Button } from '../../components/button.tsx';
import { type ExportJob, ExportJobDialog } from '../../components/export-job.tsx';
import { ChapterRange } from './chapter-range.tsx';
import type { ExitProps } from './exit-props.ts';
import { useFrameExport } from './use-frame-export.tsx';

export function VideoDialog({ lesson, file, chapters: proposed, onClose }: ExitProps): JSX.Element {
  const [chapters, setChapters] = useState(proposed);
  const { frame, run } = useFrameExport();
  const make = async (job: ExportJob): Promise<File> => {
    const [clip] = await run('video', file, chapters, job);
    const isWhole = chapters[1] - chapters[0] + 1 === lesson.steps.length;
    const numbers = isWhole ? [] : [...new Set(chapters)].map((index) => index + 1);
    const name = clip!.name.replace(/^.*(?=\.)/, [slugOf(lesson.title), ...numbers].join('-'));
    return new File([clip!], name, { type: clip!.type });
  };
  return (
    <ExportJobDialog
      title={t`Video`}
      intro={t`The video plays each chapter, and pauses at its end. It is an MP4 if this browser can encode that, else a GIF.`}
      width="w-[680px]"
      onClose={onClose}
      details={(isBusy) => (
        <>
          <ChapterRange lesson={lesson} chapters={chapters} disabled={isBusy} onChange={setChapters} />
          {frame}
        </>
      )}
    >
      {(start) => <Button variant="primary" icon={Film} onClick={() => start(make)}>{t`Save a video`}</Button>}
    </ExportJobDialog>
  );
}
