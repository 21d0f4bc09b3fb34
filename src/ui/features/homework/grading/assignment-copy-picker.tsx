/** Asks the teacher which copy of the assignment to grade against. A student's result is never trusted for that. */
import { t } from '@lingui/core/macro';
import { FileText } from 'lucide-react';
import { type JSX, useMemo } from 'react';
import { answersTo } from '../../../../course/grading/assignment-file.ts';
import { Button } from '../../../components/button.tsx';
import { FileButton } from '../../../components/file-button.tsx';
import { card } from '../../../components/surfaces.ts';
import { chooseCopyFile, gradeAgainst, mostCommonAssignment, storedCopies } from './class-files.ts';
import { type AssignmentCopy, useClassResults } from './results-store.ts';

export function AssignmentCopyPicker(): JSX.Element {
  const results = useClassResults((state) => state.results);
  const foundCopies = useClassResults((state) => state.foundCopies);
  const stored = useMemo(storedCopies, []);
  const { id = '', title = '' } = mostCommonAssignment(results) ?? {};
  const matchesResults = (copy: AssignmentCopy): boolean =>
    results.some(({ assignment }) => answersTo(copy.assignment, assignment.id));
  const offered = [...stored, ...foundCopies].filter(matchesResults);
  const unrelatedCopies = foundCopies.filter((copy) => !matchesResults(copy));
  return (
    <section className={`grid max-w-[720px] grid-cols-1 justify-items-start gap-3 ${card} p-5 text-prominent`}>
      <h3 className="text-heading font-[650]">{t`Which is your copy of the assignment?`}</h3>
      <p>
        {t`The results say that they belong to “${title}” (${id}). They are graded against your copy, never against anything that a result brings along.`}
      </p>
      {offered.map((copy) => (
        <CopyOption key={copy.file ?? copy.assignment.id} copy={copy} />
      ))}
      {offered.some(({ file }) => file !== null) && (
        <p className="text-t2">{t`Use a file only if it is yours. A student could have handed in an easier version.`}</p>
      )}
      {unrelatedCopies.map(({ file, assignment }) => (
        <p
          key={file}
          className="text-t2"
        >{t`${file ?? ''} is another assignment: “${assignment.title}” (${assignment.id}).`}</p>
      ))}
      <FileButton
        takes="file"
        icon={FileText}
        variant={offered.length > 0 ? 'default' : 'primary'}
        onChoose={(files) => void chooseCopyFile(files)}
      >
        {t`Choose the assignment’s file`}
      </FileButton>
      <p className="text-t2">
        {t`You can download that file under Teach, in the browser in which you made the assignment. If you shared a lesson alone, choose the lesson’s file.`}
      </p>
    </section>
  );
}

function CopyOption({ copy }: { copy: AssignmentCopy }): JSX.Element {
  const { title } = copy.assignment;
  return (
    <div className="flex items-center gap-3">
      <Button variant="primary" onClick={() => gradeAgainst(copy)}>{t`Use this copy`}</Button>
      <b>{copy.file ?? t`“${title}”, stored in this browser`}</b>
    </div>
  );
}
