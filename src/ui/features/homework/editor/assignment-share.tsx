/** Hands an assignment out as a link, a QR code or a file. */
import { t } from '@lingui/core/macro';
import { Download } from 'lucide-react';
import { type JSX, type PropsWithChildren, useEffect, useMemo, useState } from 'react';
import type { Lesson } from '../../../../course/format/lesson.ts';
import type { Assignment } from '../../../../course/grading/assignment.ts';
import { MAX_ASSIGNMENT, writeAssignment } from '../../../../course/grading/assignment-file.ts';
import { MAX_LINK_LENGTH } from '../../../actions/share-link.ts';
import { Button } from '../../../components/button.tsx';
import { LinkLine } from '../../../components/link-line.tsx';
import { QrFigure } from '../../../components/qr-figure.tsx';
import { accentNote } from '../../../components/surfaces.ts';
import { Failure } from '../../../player/controls/failure.tsx';
import { LinkNotes } from '../../../player/controls/link-notes.tsx';
import { assignmentLink, downloadAssignment } from '../../../player/homework/assignment-transfer.ts';
import { useUserLessons } from '../../../player/store/user-lessons.ts';
import { parsedItemOf, pointsFor, updatedItem } from './assignment-edits.ts';
import { PlaytestGate } from './playtest-gate.tsx';

/** `children` are further ways to hand it out. */
export function AssignmentShare({
  assignment,
  children,
}: PropsWithChildren<{ assignment: Assignment }>): JSX.Element | null {
  const [address, setAddress] = useState<string | null>(null);
  const userLessons = useUserLessons((state) => state.lessons);
  const warnings = useMemo(() => warningsAbout(assignment, userLessons), [assignment, userLessons]);
  useEffect(() => {
    void assignmentLink(assignment, location.href).then(setAddress);
  }, [assignment]);
  if (new Blob([writeAssignment(assignment)]).size > MAX_ASSIGNMENT)
    return <Failure message={t`This assignment is too large to be opened. Remove a lesson.`} />;
  if (address === null) return null;
  const isLinkTooLong = address.length > MAX_LINK_LENGTH;
  return (
    <div className="space-y-3">
      {warnings.map((note) => (
        <p key={note} className={accentNote}>
          {note}
        </p>
      ))}
      <PlaytestGate assignment={assignment}>
        <div className="grid gap-x-8 gap-y-4 md:grid-cols-2">
          <div className="min-w-0 space-y-3">
            <h3 className="font-[650]">{t`For your students`}</h3>
            {isLinkTooLong ? (
              <p>{t`The link would be too long for chat, email or a QR code. Hand out the file instead.`}</p>
            ) : (
              <LinkLine address={address} label={t`Link to this assignment`}>
                <p className="text-small text-t2">{t`The link contains the assignment; nothing is uploaded.`}</p>
                <LinkNotes address={address} />
              </LinkLine>
            )}
            <h3 className="font-[650]">{t`Keep this file for grading`}</h3>
            <p className="text-t2">
              {t`Results are graded against your copy, which only this browser has. The file is that copy, with all its lessons. Students can use it too, with Open.`}
            </p>
            <Button icon={Download} onClick={() => downloadAssignment(assignment)}>{t`Download as a file`}</Button>
            {children}
          </div>
          {!isLinkTooLong && <QrFigure address={address} />}
        </div>
      </PlaytestGate>
    </div>
  );
}

function warningsAbout(assignment: Assignment, userLessons: readonly Lesson[]): string[] {
  return assignment.items.flatMap((item) => {
    const { title } = parsedItemOf(item);
    const outdated = t`The assignment's copy of “${title}” differs from the lesson as it is now. Edit the assignment to update it.`;
    const unscored = t`“${title}” earns no points: it has no scored question and no exercise.`;
    return [updatedItem(item, userLessons) ? outdated : [], pointsFor(item, assignment) === 0 ? unscored : []].flat();
  });
}
