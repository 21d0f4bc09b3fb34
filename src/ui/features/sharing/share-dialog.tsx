/** The Share dialog: a link to the cluster at the time shown, and exports. It also reports a failure to open one. */

import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { useState } from 'react';
import type { SharedItem } from '../../../protocol/own-text.ts';
import { LinkChoice, recipientsDifferences } from '../../actions/own-text/link-choice.tsx';
import { ChoiceSummary, TEXT_CHOICE_WIDTH } from '../../actions/own-text/text-choice.tsx';
import { listSharedTexts, MAX_LINK_LENGTH, type Shared, shareCurrentState } from '../../actions/share-link.ts';
import { Alert } from '../../components/alert.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { LinkLine } from '../../components/link-line.tsx';
import { QrFigure } from '../../components/qr-figure.tsx';
import { dangerNote } from '../../components/surfaces.ts';
import { useLatest } from '../../components/use-latest.ts';
import { timeText } from '../../narration/time-text.ts';
import { useActivity } from '../../state/activity/activity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { setSessionFailure, useOpening } from '../../state/opening.ts';
import { urlWithLesson } from '../../state/requested-session.ts';
import { chosenTexts, hasChosen } from '../../state/sharing-choice.ts';
import { Exports } from './exports/exports.tsx';
import { useRemainingClusterText } from './remaining-cluster.ts';
import { RescuedFiles } from './rescued-files.tsx';

export default function ShareDialog() {
  const isWithheld = useCluster((state) => state.withheld !== null);
  const failure = useOpening((state) => state.sessionFailure);
  const lesson = useActivity(({ activity }) => ('lesson' in activity && activity.lesson) || null);
  if (failure) return <FailureDialog failure={failure} />;
  return isWithheld && lesson !== null ? <IncidentDialog id={lesson} /> : <ClusterDialog />;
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

function FailureDialog({ failure }: { failure: string }) {
  const whichCluster = useRemainingClusterText();
  const close = () => {
    closeDialog();
    setSessionFailure('');
  };
  return (
    <Dialog title={t`The cluster could not be opened`} onClose={close} width="w-[620px]">
      <Alert message={failure} className={`${dangerNote} mb-4 font-semibold`} />
      <p className="text-t2">
        {whichCluster} {t`Close this dialog to use it, or to choose a file with Open.`}
      </p>
      <RescuedFiles />
    </Dialog>
  );
}

/** Asks first, unless the user has already chosen for each of their texts. */
function ClusterDialog() {
  const [round, setRound] = useState(0);
  const [chosen, setChosen] = useState<string[] | null>(null);
  const { value: items, failure, isCurrent } = useLatest(String(round), () => listSharedTexts());
  const isSettled = failure !== undefined || (round === 0 && items !== undefined && hasChosen('share', items));
  const included = chosen ?? (isSettled ? chosenTexts('share') : null);
  const shared = useLatest(included && `${round} ${included.join()}`, () => shareCurrentState(included!));
  const chooseAgain = (): void => {
    setChosen(null);
    setRound(round + 1);
  };
  // The dialog waits for its content, which would otherwise push the buttons away under the pointer.
  if (included && shared.isCurrent)
    return (
      <Dialog key="link" title={t`Share`} onClose={closeDialog} width="w-[620px]">
        {shared.value ? <ClusterLink shared={shared.value} /> : <CannotShare reason={shared.failure!} />}
        {shared.value?.contents && <Included items={shared.value.contents} ids={included} onChange={chooseAgain} />}
        <Exports shared={shared.value ?? null} included={included} />
      </Dialog>
    );
  if (!items || !isCurrent || (isSettled && !chosen)) return null;
  return (
    <Dialog title={t`Share`} onClose={closeDialog} width={TEXT_CHOICE_WIDTH}>
      <div inert={chosen !== null} className="inert:opacity-50">
        <LinkChoice exit="share" items={items} onChosen={setChosen} />
      </div>
    </Dialog>
  );
}

const CannotShare = ({ reason: shared }: { reason: string }) => (
  <p role="alert">{t`This cluster cannot be shared: ${shared}.`}</p>
);

function Included({ items, ids, onChange }: { items: readonly SharedItem[]; ids: string[]; onChange(): void }) {
  const isWhole = items.every(({ is }) => is === 'kept');
  const { value, failure } = useLatest(isWhole ? null : ids.join(), (signal) => recipientsDifferences(ids, signal));
  return (
    <div className="mb-2">
      <ChoiceSummary items={items} onChange={onChange} />
      <p role="status" className={`text-small wrap-anywhere ${isWhole ? '' : 'min-h-[2lh]'}`}>
        {failure ?? value}
      </p>
    </div>
  );
}

function ClusterLink({ shared }: { shared: Shared }) {
  const { address, at } = shared;
  const isLong = address.length > MAX_LINK_LENGTH;
  const time = timeText(at, 1);
  const hasSheet = useActivity(({ activity }) => activity.kind === 'sheet');
  const thousands = Math.round(address.length / 1000);
  return (
    <>
      <p className="mb-3 text-t2">
        <Trans>
          Anyone who opens this sees the cluster at <b className="font-mono text-t1">{time}</b>, and can rewind or
          continue from there. The link contains the whole history with its branches; nothing is uploaded.
        </Trans>{' '}
        {hasSheet && t`It also holds the lab sheet, as it is written.`}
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
