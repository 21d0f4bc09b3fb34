/** The dialog that downloads an assignment as a SCORM package, and explains that its score is not verified. */
import { t } from '@lingui/core/macro';
import { Download } from 'lucide-react';
import { useId, useState } from 'react';
import type { Assignment } from '../../../../course/grading/assignment.ts';
import { slugOf } from '../../../../lib/slug.ts';
import { Alert } from '../../../components/alert.tsx';
import { Button } from '../../../components/button.tsx';
import { lineField } from '../../../components/control-classes.ts';
import { Dialog } from '../../../components/dialog.tsx';
import { downloadBlob } from '../../../components/download.ts';
import { Form } from '../../../components/fields.tsx';
import { well } from '../../../components/surfaces.ts';
import { useAttempt } from '../../../components/use-attempt.ts';
import { courseSource } from '../../../player/store/whole-course.ts';
import { fetchPageFiles, whyNoPageFiles } from './page-files.ts';
import { buildPackage } from './scorm-package.ts';

export default function ExportDialog({ assignment, onClose }: { assignment: Assignment; onClose: () => void }) {
  const unavailableReason = whyNoPageFiles();
  return (
    <Dialog title={t`SCORM package`} onClose={onClose} width="w-[560px]">
      {unavailableReason === null ? <ExportForm assignment={assignment} /> : <p role="alert">{unavailableReason}</p>}
    </Dialog>
  );
}

function ExportForm({ assignment }: { assignment: Assignment }) {
  const [passMark, setPassMark] = useState('');
  const [file, setFile] = useState('');
  const { isBusy, failure, attempt } = useAttempt();
  const noteId = useId();
  const { title } = assignment;
  const download = async (): Promise<void> => {
    setFile('');
    const masteryScore = passMark === '' ? null : Number(passMark);
    const zip = buildPackage(assignment, courseSource, await fetchPageFiles(), masteryScore);
    const name = `${slugOf(title)}-scorm.zip`;
    downloadBlob(name, new Blob([zip], { type: 'application/zip' }));
    setFile(name);
  };
  return (
    <Form
      className="flex flex-col gap-3"
      onSubmit={(event) => {
        event.stopPropagation();
        attempt(download);
      }}
    >
      <p>{t`A SCORM 1.2 package holds “${title}” and a copy of Swarmscope. Upload it to a learning platform such as Moodle, which then keeps each student's progress and score.`}</p>
      <p className={`${well} p-3`}>
        <strong>{t`The score is not checked by replay.`}</strong>{' '}
        {t`The platform gets the score that the student's page computes, because recordings do not fit into what SCORM stores. A student who knows the browser's developer tools can report any score. For a grade that matters, collect result files instead.`}
      </p>
      <div>
        <label className="flex flex-wrap items-center gap-2">
          {t`Pass mark in percent (optional)`}
          <input
            type="number"
            min={1}
            max={100}
            value={passMark}
            onChange={(event) => setPassMark(event.target.value)}
            aria-describedby={noteId}
            className={`${lineField} w-20`}
          />
        </label>
        <p id={noteId} className="mt-1 text-small text-t2">
          {passMark === ''
            ? t`Without a pass mark, the platform gets the score so far after each answer.`
            : t`With a pass mark, the platform gets the score, and passed or failed, only when a student has finished.`}
        </p>
      </div>
      <div className="flex flex-wrap items-center gap-3">
        <Button type="submit" variant="primary" icon={Download}>{t`Download package`}</Button>
        <p role="status" className="min-w-0 break-words text-t2">
          {isBusy ? t`Packing…` : file && t`Upload ${file} without unpacking it.`}
        </p>
      </div>
      <Alert message={failure} className="text-danger" />
    </Form>
  );
}
