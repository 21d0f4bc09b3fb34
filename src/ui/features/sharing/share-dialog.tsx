/** The Share dialog: a link to the cluster at the time shown, and exports. It also reports a failure to open one. */

import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { useEffect, useState } from 'react';
import type { KeptValues } from '../../../protocol/import.ts';
import { MAX_LINK_LENGTH, type Shared, shareCurrentState } from '../../actions/share-link.ts';
import { Alert } from '../../components/alert.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { LinkLine } from '../../components/link-line.tsx';
import { QrFigure } from '../../components/qr-figure.tsx';
import { dangerNote } from '../../components/surfaces.ts';
import { WrittenValues } from '../../components/value-list.tsx';
import { timeText } from '../../narration/time-text.ts';
import { useActivity } from '../../state/activity/activity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { setSessionFailure, useOpening } from '../../state/opening.ts';
import { urlWithLesson } from '../../state/requested-session.ts';
import { useSharing } from '../../state/sharing-choice.ts';
import { Exports } from './exports/exports.tsx';
import { useRemainingClusterText } from './remaining-cluster.ts';
import { RescuedFiles } from './rescued-files.tsx';
import { SharedContents } from './shared-contents.tsx';

export default function ShareDialog() {
  const isWithheld = useCluster((state) => state.withheld !== null);
  const hasFailed = useOpening((state) => Boolean(state.sessionFailure));
  const lesson = useActivity(({ activity }) => ('lesson' in activity && activity.lesson) || null);
  return isWithheld && !hasFailed && lesson !== null ? <IncidentDialog id={lesson} /> : <ClusterDialog />;
}

/** An unsolved incident (a troubleshooting exercise) is shared by its id, because its session reveals the fault. */
function IncidentDialog({ id }: { id: string }) {
  return (
    <Dialog title={t`Share this exercise`} onClose={closeDialog} width="w-[620px]">
      <p className="mb-3 text-t2">
        {t`Anyone who opens this link gets the same exercise from its start. Once you have named the cause, you can share the cluster itself.`}
      </p>
      <LinkLine address={urlWithLesson(id, location.href)} label={t`Link to this exercise`}>
        <CollapsedQrCode address={urlWithLesson(id, location.href)} />
      </LinkLine>
    </Dialog>
  );
}

function ClusterDialog() {
  const failure = useOpening((state) => state.sessionFailure);
  const whichCluster = useRemainingClusterText();
  const { included } = useSharing();
  const [sharesAll, setSharesAll] = useState(false);
  const choice: KeptValues = sharesAll || included;
  // The link and file for the latest choice that is ready, or an error message.
  const [result, setResult] = useState<{ choice: KeptValues; shared: Shared | string } | null>(null);
  useEffect(() => {
    let isWanted = true;
    void shareCurrentState(choice)
      .catch((error: Error) => error.message)
      .then((shared) => isWanted && setResult({ choice, shared }));
    return () => {
      isWanted = false;
    };
  }, [choice]);
  // Until another link is ready, the last one holds its place and cannot be used.
  const isWaiting = result?.choice !== choice;
  const shared = result?.shared ?? null;
  const { contents, written } = (typeof shared === 'object' && shared) || {};
  const close = () => {
    closeDialog();
    setSessionFailure('');
  };
  // The dialog waits for the link, which would otherwise push the buttons away under the pointer.
  if (!failure && shared === null) return null;
  return (
    <Dialog title={failure ? t`The cluster could not be opened` : t`Share`} onClose={close} width="w-[620px]">
      <Alert message={failure} className={`${dangerNote} mb-4 font-semibold`} />
      {failure && (
        <p className="text-t2">
          {whichCluster} {t`Close this dialog to use it, or to choose a file with Open.`}
        </p>
      )}
      {failure && <RescuedFiles />}
      {!failure && contents && <SharedContents contents={contents} sharesAll={sharesAll} onChange={setSharesAll} />}
      {!failure && written && (
        <WrittenValues items={written}>{t`The lab sheet leaves as it is written, with these values:`}</WrittenValues>
      )}
      <div inert={isWaiting} className="inert:opacity-50">
        {!failure && typeof shared === 'string' && <p role="alert">{t`This cluster cannot be shared: ${shared}.`}</p>}
        {!failure && shared !== null && typeof shared !== 'string' && <ClusterLink shared={shared} />}
        {!failure && (
          <Exports shared={typeof shared === 'string' ? null : shared} included={sharesAll ? null : included} />
        )}
      </div>
    </Dialog>
  );
}

function ClusterLink({ shared }: { shared: Shared }) {
  const { address, at } = shared;
  const isLong = address.length > MAX_LINK_LENGTH;
  const time = timeText(at, 1);
  const thousands = Math.round(address.length / 1000);
  return (
    <>
      <p className="mb-3 text-t2">
        <Trans>
          Anyone who opens this sees the cluster at <b className="font-mono text-t1">{time}</b>, and can rewind or
          continue from there. The link contains the whole history with its branches; nothing is uploaded.
        </Trans>
      </p>
      {isLong ? (
        <p className="mb-3">
          {t`The link would have about ${thousands},000 characters, which is too long for chat or email. Share the file instead.`}
        </p>
      ) : (
        // The key clears "Link copied." when the clipboard holds the other link.
        <LinkLine key={address} address={address} label={t`Link to this cluster`}>
          <CollapsedQrCode address={address} />
        </LinkLine>
      )}
    </>
  );
}

/** The code is computed only when it is asked for. */
function CollapsedQrCode({ address }: { address: string }) {
  const [shown, setShown] = useState(false);
  return (
    <details className="mt-2" onToggle={(event) => setShown(event.currentTarget.open)}>
      <summary className="cursor-pointer py-0.5 text-t2">{t`QR code`}</summary>
      {shown && <QrFigure address={address} />}
    </details>
  );
}
