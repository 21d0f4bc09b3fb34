/** Takes a picture of each chapter of a lesson, and then prints the handout. */
import { t } from '@lingui/core/macro';
import { Printer } from 'lucide-react';
import { type JSX, useEffect, useRef, useState } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { Button } from '../../components/button.tsx';
import { type ExportJob, ExportJobDialog } from '../../components/export-job.tsx';
import { useClassSite } from './class-site.tsx';
import type { ExitProps } from './exit-props.ts';
import { lessonAddress } from './lesson-address.ts';
import { PrintedLesson } from './printed-lesson.tsx';
import { useFrameExport } from './use-frame-export.tsx';

export function PrintDialog({ lesson, file, chapters, onClose }: ExitProps): JSX.Element {
  const { frame, run } = useFrameExport();
  const site = useClassSite();
  const sheet = useRef<HTMLElement>(null);
  const [taken, setTaken] = useState<{ file: string; pictures: string[] } | null>(null);
  useEffect(() => () => taken?.pictures.forEach(URL.revokeObjectURL), [taken]);
  const print = async (job: ExportJob): Promise<string> => {
    if (taken?.file !== file) {
      const pictures = (await run('pictures', file, chapters, job)).map((png) => URL.createObjectURL(png));
      flushSync(() => setTaken({ file, pictures }));
    }
    await printSheet(sheet.current!, lesson.title);
    return t`The handout is ready. To get a file, print it as a PDF.`;
  };
  return (
    <ExportJobDialog
      title={t`Print`}
      intro={t`The handout has a picture, the commands and the text of each chapter. It leaves out the solutions of exercises.`}
      width="w-[680px]"
      startsWith={print}
      onClose={onClose}
      details={() => (
        <>
          {frame}
          {taken?.file === file &&
            createPortal(
              <PrintedLesson
                ref={sheet}
                lesson={lesson}
                pictures={taken.pictures}
                address={lessonAddress(file, site)}
              />,
              document.body,
            )}
        </>
      )}
    >
      {(start) => <Button variant="primary" icon={Printer} onClick={() => start(print)}>{t`Print`}</Button>}
    </ExportJobDialog>
  );
}

async function printSheet(sheet: HTMLElement, title: string): Promise<void> {
  // An image of another site that fails to load is printed as its description.
  await Promise.allSettled(
    [...sheet.querySelectorAll('img')].map((image) => Object.assign(image, { loading: 'eager' }).decode()),
  );
  // The browser names a PDF after the page.
  const tabTitle = document.title;
  document.title = title;
  addEventListener('afterprint', () => Object.assign(document, { title: tabTitle }), { once: true });
  window.print();
}
