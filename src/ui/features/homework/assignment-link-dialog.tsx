/** Shows the progress of opening what the URL links to, and reports a failure. */

import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useState } from 'react';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { Failure } from '../../player/controls/failure.tsx';
import { hasCapability } from '../../state/capabilities.ts';
import { closeDialog, openDialog } from '../../state/dialog.ts';
import { assignmentInUrl } from '../../state/requested-session.ts';
import { closeLink, openLink, removeLinkFromUrl } from './open-link.ts';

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
    openLink(linked, request.signal).catch((error: Error) => request.signal.aborted || setFailure(error.message));
    return () => request.abort();
  }, [linked, unsupportedMessage]);
  const message = unsupportedMessage ?? failure;
  // An address can also name a lesson or a lab sheet.
  const isAddress = linked && 'address' in linked;
  const isAssignment = linked && 'packed' in linked;
  const failureTitle = isAssignment ? t`The assignment could not be opened` : t`The link could not be opened`;
  return (
    <Dialog title={message ? failureTitle : t`Loading…`} onClose={closeLink}>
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
