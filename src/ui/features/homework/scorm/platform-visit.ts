/** Runs a SCORM package's assignment: restores the student's work from the platform, and reports each change. */
import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import type { Assignment } from '../../../../course/grading/assignment.ts';
import type { MarkingScheme } from '../../../../course/grading/roster.ts';
import { homeworkProgress, readableItems } from '../../../player/homework/homework-items.ts';
import { changeStudent, homeworkOf, restoreHomework, useHomework } from '../../../player/homework/homework-store.ts';
import { openAssignment, showHomework } from '../../../player/homework/open-assignment.ts';
import { keepFilesOf } from '../../../player/store/stored-files.ts';
import { ownerOf, storedFiles } from './browser-storage.ts';
import { fetchPackagedAssignment, packagedPassMark } from './packaged-assignment.ts';
import { findApi, Platform, PlatformError } from './platform-api.ts';
import { PlatformDelivery } from './platform-delivery.ts';
import { PlatformSession } from './platform-session.ts';
import { BadSuspendData, packWork, type SuspendedWork, unpackWork } from './suspend-data.ts';
import { UnsentWork } from './unsent-work.ts';
import '../../../player/store/whole-course.ts';

/** A notice that the student must read before the assignment opens. `proceed` opens it. */
export type BlockingNotice =
  | { is: 'no assignment'; why: string }
  | { is: 'no platform' | 'bad work'; why: string; proceed(): void }
  | { is: 'preview'; title: string; items: MarkingScheme['items'] }
  | { is: 'not recorded'; proceed(): void };

interface VisitState {
  obstacle: BlockingNotice | null;
  /** False if the platform has opened the activity for review, in which case nothing is saved. */
  isRecorded: boolean;
  /** The platform has refused the latest work, or cannot be reached. `isKept`: the browser has it. */
  unsaved: { why: string; isKept: boolean; retry(): void } | null;
}

export const useVisit = create<VisitState>()(() => ({ obstacle: null, isRecorded: true, unsaved: null }));

const noWork: SuspendedWork = { items: {}, reached: {} };

const showBlockingNotice = (obstacle: BlockingNotice): void => useVisit.setState({ obstacle });

export const dismissBlockingNotice = (): void => useVisit.setState({ obstacle: null });

function failureText({ message: detail }: PlatformError): string {
  return t`The platform reported an error: ${detail}`;
}

let hasBegun = false;

/** Loads the assignment and connects to the platform. Further calls do nothing. */
export function beginVisit(): void {
  if (hasBegun) return;
  hasBegun = true;
  fetchPackagedAssignment()
    .then(connect)
    .catch((error: unknown) =>
      showBlockingNotice({ is: 'no assignment', why: error instanceof Error ? error.message : `${error}` }),
    );
}

function connect(assignment: Assignment): void {
  const proceed = (): void => openAssignment(assignment, location.host);
  const api = findApi(window);
  if (!api) {
    const why = t`This page was not opened by a learning platform, or the platform does not let it connect.`;
    return showBlockingNotice({ is: 'no platform', why, proceed });
  }
  try {
    const session = new PlatformSession(new Platform(api), () => performance.now(), packagedPassMark());
    addEventListener('pagehide', () => session.finish());
    // A page that comes back from the browser's cache has finished its session.
    addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
    resume(assignment, session);
  } catch (error) {
    if (!(error instanceof PlatformError)) throw error;
    showBlockingNotice({ is: 'no platform', why: failureText(error), proceed });
  }
}

/** Saved work that cannot be read stays on the platform until the student chooses to start over. */
function resume(assignment: Assignment, session: PlatformSession): void {
  const scheme = { id: assignment.id, title: assignment.title, items: readableItems(assignment) };
  // Feedback, points, hints and the cluster itself would all give answers away before the attempt that counts.
  if (session.isPreview) return showBlockingNotice({ is: 'preview', title: assignment.title, items: scheme.items });
  useVisit.setState({ isRecorded: session.isRecorded });
  const unsent = new UnsentWork(scheme, session);
  const open = (work: SuspendedWork): void => {
    const proceed = (): void => startWork(assignment, scheme, session, unsent, work);
    if (session.isRecorded) proceed();
    else showBlockingNotice({ is: 'not recorded', proceed });
  };
  try {
    open(unsent.addTo(() => savedWork(scheme, session)));
  } catch (error) {
    if (!(error instanceof BadSuspendData)) throw error;
    showBlockingNotice({ is: 'bad work', why: error.message, proceed: () => open(noWork) });
  }
}

function savedWork(scheme: MarkingScheme, { suspendData, wasFinished, isRecorded }: PlatformSession): SuspendedWork {
  if (suspendData !== '') return unpackWork(scheme, suspendData);
  if (wasFinished && isRecorded)
    throw new BadSuspendData(t`The platform has a final result for you, but no longer has your answers.`);
  return noWork;
}

function startWork(
  assignment: Assignment,
  scheme: MarkingScheme,
  session: PlatformSession,
  unsent: UnsentWork,
  saved: SuspendedWork,
): void {
  const current = () => homeworkOf(useHomework.getState(), assignment.id);
  const owner = ownerOf(scheme, session);
  restoreHomework(assignment, session.studentName || t`Unnamed student`, saved.items, owner ?? undefined);
  if (owner) keepFilesOf(current()!.id, storedFiles);
  changeStudent(assignment.id, current()!.id, () => ({ reached: saved.reached }));
  const delivery = new PlatformDelivery(session, (state) => {
    if (state === 'saved') {
      unsent.markSent();
      return useVisit.setState({ unsaved: null });
    }
    const why = state === 'unreachable' ? t`The platform cannot be reached.` : failureText(state);
    useVisit.setState({ unsaved: { why, isKept: unsent.isKept, retry: save } });
  });
  const save = (): void => {
    const homework = current();
    if (!homework) return;
    const { grade, isComplete } = homeworkProgress(homework);
    const suspendData = packWork(scheme, homework);
    unsent.keep(suspendData);
    delivery.send({ suspendData, percent: grade.percent, isFinished: isComplete });
  };
  save();
  addEventListener('online', () => delivery.handleOnline());
  useHomework.subscribe((state, before) => state.homework !== before.homework && save());
  showHomework(assignment.id);
}
