/** Opens the assignment, lesson or lab sheet that the page's URL holds or names. */

import { readLinkedAssignment } from '../../player/homework/assignment-transfer.ts';
import { openAssignment } from '../../player/homework/open-assignment.ts';
import { openSheetText } from '../../player/sheet/received-sheet.ts';
import { resumeSavedCopy } from '../../player/sheet/sheet-activity.ts';
import { closeDialog } from '../../state/dialog.ts';
import { type LinkedAssignment, urlWithoutAssignment } from '../../state/requested-session.ts';
import { openFromAddress } from './linked-lesson.ts';

/** Removes the link from the URL, so that a reload continues the work and the same link can be pasted again. */
export function removeLinkFromUrl(): void {
  history.replaceState(history.state, '', urlWithoutAssignment(location.href));
}

export function closeLink(): void {
  removeLinkFromUrl();
  closeDialog();
}

/** Rejects with a message for the user. */
export function openLink(linked: LinkedAssignment, signal: AbortSignal): Promise<void> {
  return readLinkedAssignment(linked, location.href, signal).then(
    (content) => {
      if (signal.aborted) return;
      closeLink();
      if ('sheet' in content) void openSheetText(content.sheet, { address: content.address });
      else if ('packed' in linked) openAssignment(content.assignment, content.origin);
      else void openFromAddress(content.assignment, content.origin);
    },
    async (error: Error) => {
      // If the address cannot be read, a copy that was saved earlier opens instead.
      const hasResumed = 'address' in linked && (await resumeSavedCopy(linked.address, signal, closeLink));
      if (!hasResumed) throw error;
    },
  );
}
