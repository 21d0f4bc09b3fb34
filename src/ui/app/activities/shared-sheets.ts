/** Adds the open lab sheet to a shared session. The worker knows only the session; the sheet's code loads on demand. */
import { retrying } from '../../../lib/retry.ts';
import { setSheetSharing } from '../../actions/share-link.ts';
import { useActivity } from '../../state/activity/activity.ts';

const load = () => retrying(() => import('../../player/sheet/shared-sheet.ts'));

export function startSharingSheets(): void {
  setSheetSharing({
    add: async (shared) =>
      useActivity.getState().activity.kind === 'sheet' ? (await load()).withSheet(shared) : shared,
    open: async (session, sheet) => (await load()).openSharedSheet(session, sheet),
  });
}
