/** Opens the assignment, lesson or lab sheet that the page's URL holds or names, and reports a failure. */

import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useState } from 'react';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { Failure } from '../../player/controls/failure.tsx';
import { readLinkedAssignment } from '../../player/homework/assignment-transfer.ts';
import { openAssignment } from '../../player/homework/open-assignment.ts';
import { openSheetText } from '../../player/sheet/received-sheet.ts';
import { resumeSavedCopy } from '../../player/sheet/sheet-activity.ts';
import { hasCapability } from '../../state/capabilities.ts';
import { closeDialog, openDialog } from '../../state/dialog.ts';
import { assignmentInUrl, urlWithoutAssignment } from '../../state/requested-session.ts';
import { openFromAddress } from './linked-lesson.ts';

/** Removes the link from the URL, so that a reload continues the work and the same link can be pasted again. */
function removeLinkFromUrl(): void {
  history.replaceState(history.state, '', urlWithoutAssignment(location.href));
}

function close(): void {
  removeLinkFromUrl();
  closeDialog();
}

function showOpenDialog(): void {
  removeLinkFromUrl();
  openDialog('open');
}

export default function AssignmentLinkDialog(): JSX.Element {
  const [linked, setLinked] = useState(() => assignmentInUrl(location));
  const [failure, setFailure] = useState<string | null>(null);
  const unsupportedMessage = hasCapability('scenarios')
    ? null
    : t`This page watches a real swarm. Assignments open only in the simulator.`;
  const readUrl = (): void => {
    setFailure(null);
    setLinked(assignmentInUrl(location));
  };
  useEffect(() => {
    addEventListener('hashchange', readUrl);
    return () => removeEventListener('hashchange', readUrl);
  });
  useEffect(() => {
    if (!linked) return closeDialog();
    if (unsupportedMessage) return;
    const request = new AbortController();
    readLinkedAssignment(linked, location.href, request.signal)
      .then(
        (content) => {
          if (request.signal.aborted) return;
          close();
          if ('sheet' in content) void openSheetText(content.sheet, { address: content.address });
          else if ('packed' in linked) openAssignment(content.assignment, content.origin);
          else void openFromAddress(content.assignment, content.origin);
        },
        async (error: Error) => {
          // If the address cannot be read, a copy that was saved earlier opens instead.
          const hasResumed = 'address' in linked && (await resumeSavedCopy(linked.address, request.signal, close));
          if (!hasResumed) throw error;
        },
      )
      .catch((error: Error) => request.signal.aborted || setFailure(error.message));
    return () => request.abort();
  }, [linked, unsupportedMessage]);
  const message = unsupportedMessage ?? failure;
  // An address can also name a lesson or a lab sheet.
  const isAddress = linked && 'address' in linked;
  const isAssignment = linked && 'packed' in linked;
  const failureTitle = isAssignment ? t`The assignment could not be opened` : t`The link could not be opened`;
  return (
    <Dialog title={message ? failureTitle : t`Loading…`} onClose={close}>
      <Failure message={message} />
      {failure && (
        <div className="flex flex-wrap gap-2">
          {isAddress && <Button onClick={readUrl}>{t`Try again`}</Button>}
          <Button onClick={showOpenDialog}>{t`Open a file or My work`}</Button>
        </div>
      )}
    </Dialog>
  );
}
