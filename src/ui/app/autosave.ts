/**
 * Has the worker keep this tab's world, and tells it how the page looks at it. Fetched after the first picture; what is read at the very
 * beginning is in `this-tab.ts`.
 */
import type { SavedView } from '../../protocol/autosave.ts';
import { marksNow, useBookmarks } from '../actions/bookmarks.ts';
import { keptSetting } from '../features/sharing/autosave/clusters-to-restore.ts';
import { useWorld } from '../state/cluster-store.ts';
import { usePanels } from '../state/panels.ts';
import { askForPersistentStorage } from '../state/persistent-storage.ts';
import { call, onCommandRun, onKept, send } from '../state/worker-client.ts';

/** Called once, after the first picture. */
export async function startKeeping(): Promise<void> {
  onKept((message) => {
    const { kept: notice, set } = usePanels.getState();
    if (message.type === 'kept') {
      noteWorld(message.id);
      if (notice?.is === 'failed') set({ kept: null });
    } else if (notice?.is !== 'aside') set({ kept: { is: 'failed', why: message.why, isFull: message.isFull } });
  });
  const { kept } = usePanels.getState();
  if (kept?.is === 'here') await takeUpLesson(kept.view);
  const { kept: isKept, id, besideNewer } = await call<'keep'>({ call: 'keep', view: viewNow() });
  if (!isKept) return;
  if (id !== null) noteWorld(id);
  onCommandRun(() => void askForPersistentStorage());
  if (besideNewer) usePanels.getState().set({ kept: { is: 'beside newer' } });
  let told = JSON.stringify(viewNow());
  const tell = (): void => {
    const view = viewNow();
    const text = JSON.stringify(view);
    if (text === told) return;
    told = text;
    send({ type: 'view', view });
  };
  useWorld.subscribe((state, before) => {
    if (state.lens !== before.lens || state.worldNumber !== before.worldNumber) tell();
  });
  useBookmarks.subscribe(tell);
  const { useLesson } = await import('../features/lessons/lesson-state.ts');
  useLesson.subscribe(tell);
  lessonNow = () => {
    const { lesson, stepIndex } = useLesson.getState();
    return lesson ? { lesson: lesson.id, step: stepIndex } : {};
  };
}

let lessonNow: () => SavedView = () => ({});

function viewNow(): SavedView {
  return { lens: useWorld.getState().lens, marks: marksNow(), ...lessonNow() };
}

/** The lesson that was being taken goes on at its step. */
async function takeUpLesson({ lesson, step }: SavedView): Promise<void> {
  if (typeof lesson !== 'string') return;
  const { lessonWithId, resumeLesson } = await import('../features/lessons/lesson-state.ts');
  const found = lessonWithId(lesson);
  if (found) resumeLesson(found, typeof step === 'number' ? step : 0);
}

/** A tab that is opened again, and a new one, find it by this. */
function noteWorld(id: string): void {
  try {
    sessionStorage.setItem(keptSetting, id);
    localStorage.setItem(keptSetting, id);
  } catch {
    // Storage may be forbidden or full: then this world is found in the list only.
  }
}
