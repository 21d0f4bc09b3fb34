/** Opens the page with the results of a class. */
import type { Assignment } from '../../../../course/grading/assignment.ts';
import { useOwnAssignments } from '../../../player/homework/own-assignments.ts';
import { openDialog } from '../../../state/dialog.ts';
import { gradeAgainst } from './class-files.ts';
import { clearClass, useClassResults } from './results-store.ts';

/** Keeps the results that are already loaded, unless they were added for another assignment. */
export function openClassResults(assignment?: Assignment): void {
  const { copy, results } = useClassResults.getState();
  const ids = copy ? [copy.assignment.id] : results.map((result) => result.assignment.id);
  const startsAfresh = assignment ? !ids.includes(assignment.id) : results.length === 0;
  if (startsAfresh) clearClass();
  // A stored assignment (`file` is null) that is in use is read again, because the teacher may have edited it.
  const isInUse = ({ id }: Assignment): boolean =>
    results.length > 0 && copy?.file === null && copy.assignment.id === id;
  const teacherCopy = assignment ?? useOwnAssignments.getState().assignments.find(isInUse);
  if (teacherCopy) gradeAgainst({ assignment: teacherCopy, file: null });
  openDialog('class-results');
}
