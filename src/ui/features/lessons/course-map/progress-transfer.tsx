/** Exports the learner's progress as a file, and merges such a file into it. */
import { t } from '@lingui/core/macro';
import { Download, Upload } from 'lucide-react';
import { useState } from 'react';
import { Button } from '../../../components/button.tsx';
import type { ChosenFile } from '../../../components/chosen-files.ts';
import { downloadText } from '../../../components/download.ts';
import { FileButton } from '../../../components/file-button.tsx';
import { requiredLessons as lessons } from '../../../player/store/course.ts';
import { saveProgress, useLesson } from '../../../player/store/lesson-store.ts';
import { standingIn } from '../../../player/store/standing.ts';
import {
  BadProgressFile,
  MAX_PROGRESS_FILE,
  mergeProgress,
  readProgressFile,
  writeProgressFile,
} from './progress-file.ts';

function exportProgress(): void {
  downloadText('swarmscope-progress.json', writeProgressFile(useLesson.getState().progress), 'application/json');
}

async function importProgress(file: Blob): Promise<{ text: string; isError: boolean }> {
  if (file.size > MAX_PROGRESS_FILE) return { text: t`This file is too large to be a progress file.`, isError: true };
  try {
    const opened = readProgressFile(new Uint8Array(await file.arrayBuffer()));
    const merged = mergeProgress(useLesson.getState().progress, opened);
    saveProgress(merged);
    const [inFile, done] = [standingIn(lessons, opened).done, standingIn(lessons, merged).done];
    return { text: t`Progress merged. Lessons completed in the file: ${inFile}. In total: ${done}.`, isError: false };
  } catch (error) {
    if (error instanceof BadProgressFile || error instanceof DOMException)
      return { text: error.message, isError: true };
    throw error;
  }
}

export function ProgressTransfer() {
  const [outcome, setOutcome] = useState({ text: '', isError: false });
  const open = ([chosen]: ChosenFile[]): void => void importProgress(chosen!.file!).then(setOutcome);
  return (
    <section aria-labelledby="own-progress">
      <h3 id="own-progress" className="mb-1 font-[650]">{t`Your progress`}</h3>
      <p className="mb-2 text-t2">
        {t`Progress is saved in this browser. Export it to continue elsewhere. Importing a file adds to what you have done here.`}
      </p>
      <div className="flex flex-wrap gap-2">
        <Button icon={Download} onClick={exportProgress}>{t`Export progress`}</Button>
        <FileButton
          icon={Upload}
          takes="file"
          accept="application/json,.json"
          onChoose={open}
        >{t`Import progress`}</FileButton>
      </div>
      {outcome.text && (
        <p
          role={outcome.isError ? 'alert' : 'status'}
          className={`mt-3 border-l-2 pl-3 font-semibold ${outcome.isError ? 'border-danger text-danger' : 'border-accent'}`}
        >
          {outcome.text}
        </p>
      )}
    </section>
  );
}
