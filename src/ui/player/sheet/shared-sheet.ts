/** Adds the open lab sheet to a shared session, and opens the sheet that came with one. */

import { t } from '@lingui/core/macro';
import { sha256 } from '../../../lib/sha256.ts';
import { compress, decompress } from '../../../sandbox/saved/link-packing.ts';
import { replaySession, type Shared, type SharedSession } from '../../actions/share-link.ts';
import { unlessAborted } from '../../state/abortable.ts';
import { recordOf, useActivity } from '../../state/activity/activity.ts';
import { enterHistory } from '../../state/activity/browser-history.ts';
import { findSavedWork } from '../../state/activity/find-saved-work.ts';
import { duringActivity, enterActivity, goToActivity, leaveActivity } from '../../state/activity/switching.ts';
import { useDialog } from '../../state/dialog.ts';
import { useOpening } from '../../state/opening.ts';
import { listAutosaves } from '../../state/stored-work.ts';
import { call } from '../../state/worker-client.ts';
import { forSharing, readSavedSheet } from './saved-sheet.ts';
import { parseSheet, reportSheetFailure, resumeSheet, showSheet, workOnSheet } from './sheet-activity.ts';
import { type ParsedSheet, sheetTitle, useSheet } from './sheet-store.ts';

/** The limit on the unpacked size, which fits the largest sheet with its folder. */
const MAX_BYTES = 20_000_000;

/** The user's corrections and files are their own, unlike the sheet. */
export function ownPartOfSheet(): unknown {
  const { corrections, folder } = useSheet.getState().open?.saved.document ?? {};
  return corrections && { corrections, ...(folder && { folder }) };
}

/** `masked` is `ownPartOfSheet` as it may leave. */
export async function withSheet(shared: Shared, masked: unknown): Promise<Shared> {
  const { open } = useSheet.getState();
  if (!open) return shared;
  const saved = forSharing(open.saved);
  const sheet = { ...saved, document: { ...saved.document, ...(masked as object) } };
  const address = `${shared.address}&sheet=${await compress(JSON.stringify(sheet))}`;
  return { ...shared, address, file: JSON.stringify({ ...JSON.parse(shared.file), sheet }) };
}

/**
 * Opens a shared session with its sheet, which is packed text in a link and an object in a file. Earlier work that
 * began from the same link or file resumes. If the shared cluster is untouched, any work on that sheet resumes.
 * Resolves to true if the sheet is shown.
 */
export async function openSharedSheet(session: SharedSession, shared: unknown): Promise<boolean> {
  await duringActivity(async (signal) => {
    const open = await unlessAborted(
      signal,
      readShared(shared).catch((error: Error) => error),
    );
    if (open instanceof Error) return openWithoutSheet(session, open);
    const { address } = open.saved;
    const digest = sha256(JSON.stringify([session, shared]));
    const autosaves = await unlessAborted(signal, listAutosaves());
    const earlierWork = workOnSheet(open, autosaves);
    const isUnused =
      earlierWork && (await unlessAborted(signal, call({ call: 'is-unused', moment: session }))).isUnused;
    const work = isUnused ? earlierWork : findSavedWork({ kind: 'sheet', address, moment: digest }, autosaves);
    const begin = (): Promise<void> => beginSharedSheet(session, open, digest);
    return work ? resumeSheet(work, open.saved, begin) : begin();
  });
  const { dialog, failure } = useDialog.getState();
  return useSheet.getState().open !== null && !useOpening.getState().sessionFailure && !(dialog === 'open' && failure);
}

const readShared = async (shared: unknown): Promise<ParsedSheet> =>
  parseSheet(readSavedSheet(typeof shared === 'string' ? await unpack(shared) : shared));

async function openWithoutSheet(session: SharedSession, failure: Error): Promise<void> {
  if (useActivity.getState().phase === 'requested') await leaveActivity({ isFailure: true });
  if (await replaySession(session)) reportSheetFailure(failure);
}

/** If the session does not open, the page returns to where it was. */
function beginSharedSheet(session: SharedSession, open: ParsedSheet, digest: string): Promise<void> {
  const before = useActivity.getState();
  const { ended } = enterActivity(
    { kind: 'sheet', address: open.saved.address, moment: digest },
    sheetTitle(open.sheet),
  );
  return duringActivity(async (signal) => {
    await unlessAborted(signal, ended);
    if (!(await unlessAborted(signal, replaySession(session))))
      return before.phase === 'ready' ? goToActivity(recordOf(before), 'replace') : leaveActivity({ isFailure: true });
    // The address drops the link, so that it can be followed again.
    enterHistory('replace');
    showSheet(open);
  });
}

function unpack(packed: string): Promise<unknown> {
  return decompress(packed, MAX_BYTES)
    .then((text) => JSON.parse(text))
    .catch((cause: unknown) => {
      throw new Error(t`The cluster has opened, but the lab sheet in this link is incomplete. Copy all of the link.`, {
        cause,
      });
    });
}
