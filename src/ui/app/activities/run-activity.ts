/** Loads the code of an activity (free play, lesson, homework, lab sheet, talk or comparison) and runs it. */

import { retrying } from '../../../lib/retry.ts';
import { openSession, setSheetSharing } from '../../actions/share-link.ts';
import { reportMissingPart } from '../../components/lazy.tsx';
import { unlessAborted } from '../../state/abortable.ts';
import { markActivityReady, useActivity } from '../../state/activity/activity.ts';
import { recordIn } from '../../state/activity/record.ts';
import { type ActivityRunner, continueInCopy, duringActivity } from '../../state/activity/switching.ts';
import { expandPanel } from '../../state/dock.ts';
import { ensureCluster, isFirstClusterDeferred } from '../../state/first-cluster.ts';
import { requestedClients, requestedScenario } from '../../state/requested-scenario.ts';
import { sessionInUrl, sheetInUrl } from '../../state/requested-session.ts';
import { loadScenario } from '../../state/worker-client.ts';

/**
 * Waits for the code, and for a cluster unless the activity loads the first one. Gives null after a failed download,
 * for which the page's notice offers a reload.
 */
async function loadActivityCode<Module>(signal: AbortSignal, load: () => Promise<Module>): Promise<Module | null> {
  const module = await retrying(load).catch(() => null);
  if (!module) reportMissingPart();
  if (!module || !isFirstClusterDeferred()) await ensureCluster();
  signal.throwIfAborted();
  return module;
}

export const runRecord: ActivityRunner = async ({ activity }, view, signal) => {
  switch (activity.kind) {
    case 'free':
      if (!view) await unlessAborted(signal, openAddress());
      // Free play must not overwrite the work of another activity.
      else if (recordIn(view).activity.kind !== 'free') await unlessAborted(signal, continueInCopy());
      return markActivityReady();
    case 'lesson':
    case 'homework': {
      expandPanel('lesson');
      const code = await loadActivityCode(signal, async () => {
        const player = await import('../../player/play/lesson-activity.ts');
        await player.loadLessonsFor(activity, view);
        return player;
      });
      return code?.runLesson(activity, view, signal);
    }
    case 'sheet': {
      if (!view && sheetInUrl(location.hash)) return openSheetInAddress(signal);
      const code = await loadActivityCode(signal, () => import('../../player/sheet/sheet-activity.ts'));
      return code?.runSheet(activity, view, signal);
    }
    case 'talk': {
      if (activity.source && 'linked' in activity.source) {
        const linked = await loadActivityCode(signal, () => import('../../features/presenting/linked-scene.ts'));
        return linked?.runLinkedScene(activity.source.linked);
      }
      const code = await loadActivityCode(signal, () => import('../../features/presenting/presenter-state.ts'));
      return code?.runTalk(activity, view !== null);
    }
    case 'comparison': {
      const code = await loadActivityCode(signal, () => import('../../features/comparison/run-comparison.ts'));
      return code?.runComparison(activity, view !== null);
    }
  }
};

/** Opens the lab sheet in the URL, which holds the sheet's cluster too. */
async function openSheetInAddress(signal: AbortSignal): Promise<void> {
  if (await loadActivityCode(signal, () => import('../../player/sheet/shared-sheet.ts'))) await openAddress();
}

/** Loads the cluster that the URL names, for an entry of the browser's history that has no autosave. */
async function openAddress(): Promise<void> {
  const link = sessionInUrl(location.hash);
  if (link === null)
    await loadScenario(requestedScenario(location.search).start, { clients: requestedClients(location.search) });
  else await openSession({ link });
}

/** Shows an assignment's list again, which was open when free play was left. */
export function reopenHomework(assignment: string): Promise<void> {
  return duringActivity(async (signal) => {
    const code = await loadActivityCode(signal, () => import('../../player/homework/open-assignment.ts'));
    code?.showHomework(assignment);
  });
}

/** Adds the open lab sheet to a shared session. The worker knows only the session. */
export function startSharingSheets(): void {
  const load = () => retrying(() => import('../../player/sheet/shared-sheet.ts'));
  setSheetSharing({
    ownPart: async () =>
      useActivity.getState().activity.kind === 'sheet' ? (await load()).ownPartOfSheet() : undefined,
    add: async (shared, masked) => (masked === undefined ? shared : (await load()).withSheet(shared, masked)),
    open: async (session, sheet) => (await load()).openSharedSheet(session, sheet),
  });
}
