/** Creates a link to the state that is shown, and opens sessions (recorded clusters) from a URL, link or file. */

import { parseJson } from '../../lib/parse-json.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import type { KeptValues, SharedItem } from '../../protocol/import.ts';
import type { SessionSource, SharedScreen } from '../../protocol/worker-messages.ts';
import { activityReady, useActivity } from '../state/activity/activity.ts';
import { useCluster } from '../state/cluster-store.ts';
import { compare, sharedComparison } from '../state/comparison.ts';
import { closeDialog, openDialog, useDialog } from '../state/dialog.ts';
import { firstPaint } from '../state/first-paint.ts';
import { withLayerChoices } from '../state/layers.ts';
import { reportOpened, setSessionFailure, showAutosaveNotice, useOpening } from '../state/opening.ts';
import { publishedTexts } from '../state/published-texts.ts';
import { assignmentInUrl, sessionInUrl, sheetInUrl, urlWithSession } from '../state/requested-session.ts';
import { viewNamed } from '../state/views.ts';
import { openWhatIf, shownInquiry } from '../state/what-if.ts';
import { call, onSession } from '../state/worker-client.ts';
import { exportBookmarks, importBookmarks } from './bookmarks.ts';
import { embeddedPartsIn, linkedView } from './requested-view.ts';

/** Chat and mail programs truncate longer URLs; browsers accept far longer ones. */
export const MAX_LINK_LENGTH = 16_000;

export type SharedSession = { link: string } | { file: string };

interface SheetSharing {
  add(shared: Shared, included: string[] | null): Promise<Shared>;
  open(session: SharedSession, sheet: unknown): Promise<boolean>;
}

let sheets: SheetSharing | undefined;

/** Registers the code that shares lab sheets, which is in a layer that this one cannot import. */
export function setSheetSharing(sharing: SheetSharing): void {
  sheets = sharing;
}

/** Returns the lab sheet that comes with a session, if there is one. An embedded page has no space for it. */
function sheetOf(session: SharedSession): unknown {
  if (embeddedPartsIn(location.search) !== null) return null;
  if ('link' in session) return session.link === sessionInUrl(location.hash) && sheetInUrl(location.hash);
  return session.file.includes('"swarmscopeSheet"') && fieldsOf(parseJson(session.file)).sheet;
}

/** Called once before the page connects to the worker, which may already have opened the session in the URL. */
export function startSharing(): void {
  // The worker has tried to open a session. `outcome` is set if that was an autosave, and `marks` are bookmarks.
  onSession(({ failure, view, marks, kept: outcome, replay, rescued = [], cancelled, keepsCluster, screen }) => {
    // `cancelled` is the link, file or autosave whose opening the user has cancelled.
    const source = cancelled && canReopenAlone(cancelled) ? cancelled : null;
    reportOpened({
      replay: replay?.match === 'different' || replay?.match === 'unverified' || replay?.withheld ? replay : null,
      rescuedFiles: rescued,
      cancelled: cancelled ? { source } : null,
      keptCluster: keepsCluster ? useCluster.getState().sessionNumber : null,
    });
    // A browser does not navigate to the address that it shows, so a cancelled link could not be opened again.
    if (source && 'link' in source) history.replaceState(history.state, '', location.href.replace(/#.*$/s, ''));
    if (marks) importBookmarks(marks);
    // The author of a link or file made its branch, so the page does not announce it.
    if (marks && !outcome) useCluster.getState().quietBranch();
    if (outcome) showAutosaveNotice(outcome);
    if (outcome?.is === 'here') importBookmarks(outcome.view.marks ?? []);
    if (cancelled) return;
    if (failure === null && !outcome) closeFailureReport();
    // The URL's `?view=` overrides the view of the autosave that opens at startup.
    const linked = outcome && useCluster.getState().sessionNumber <= 1 ? linkedView() : undefined;
    if (failure !== null) {
      openDialog('share');
      setSessionFailure(failure);
    } else useCluster.getState().setView(linked ?? viewNamed(view) ?? useCluster.getState().view);
    if (screen && embeddedPartsIn(location.search) === null) void showScreen(screen);
  });
  // By then the last cluster is restored, and it is known whether the page watches a real swarm.
  void firstPaint.then(openLinkedAssignment);
}

/** Opens the comparison or the question that was shared with a session, once that has become the page's cluster. */
async function showScreen({ whatIf, compared }: SharedScreen): Promise<void> {
  await firstPaint;
  await activityReady();
  if (useActivity.getState().activity.kind !== 'free') return;
  if (compared) await compare({ ...compared, moves: [] });
  if (whatIf) openWhatIf(whatIf);
}

/** Closes the error about earlier saved work, which would seem to be about the work that has just opened. */
function closeFailureReport(): void {
  if (useOpening.getState().sessionFailure === '') return;
  setSessionFailure('');
  if (useDialog.getState().dialog === 'share') closeDialog();
}

/** Returns false for a file or a link other than the URL's: it may hold a lesson's cluster, useless on its own. */
function canReopenAlone(source: SessionSource): boolean {
  return 'link' in source ? source.link === sessionInUrl(location.hash) : !('file' in source);
}

/** Opens the assignment that the URL links to, except in an embedded page, which has no space for lessons. */
export function openLinkedAssignment(): void {
  if (assignmentInUrl(location) && embeddedPartsIn(location.search) === null) openDialog('assignment-link');
}

/** Opens a session, with its lab sheet. Returns true if it is shown; otherwise a dialog or notice says why not. */
export function openSession(sessionSource: SessionSource): Promise<boolean> {
  if ('kept' in sessionSource || 'copy' in sessionSource) return replaySession(sessionSource);
  const sheet = sheetOf(sessionSource);
  return sheet && sheets ? sheets.open(sessionSource, sheet) : replaySession(sessionSource);
}

/** Opens only the cluster of a session. The outcome `here` means that an autosave has opened in this tab. */
export async function replaySession(sessionSource: SessionSource): Promise<boolean> {
  const { failure, kept: outcome } = await call({ call: 'open', moment: sessionSource });
  return failure === null && (outcome === undefined || outcome.is === 'here');
}

/** Repeats an opening that was cancelled. A link returns to the URL, which opens it. */
export function openAgain(source: SessionSource): void {
  if ('link' in source) location.hash = `s=${encodeURIComponent(source.link)}`;
  else void openSession(source);
}

/** The state that is shown, as a link and as a file. */
export interface Shared {
  address: string;
  file: string;
  at: number;
  hash: string;
  /** Present if the cluster has private values. */
  contents?: SharedItem[];
  /** The names of the private values without which the cluster behaves differently. */
  needed?: string[];
  /** The values in the user's own lab sheet, which leaves with the cluster. */
  written?: SharedItem[];
}

export interface ShareOptions {
  privateValues?: boolean | 'needed';
  /** The names of further values that may leave, as `contents` has them. */
  include?: readonly string[];
}

/** Its result may end up in a log, so the list has no texts. */
export type ScriptShared = Omit<Shared, 'contents' | 'written'> & { contents?: Omit<SharedItem, 'id' | 'text'>[] };

/** Shares for a script, which gets what it asks for, whatever was chosen in the dialog. */
export async function shareForScript({ privateValues, include = [] }: ShareOptions = {}): Promise<ScriptShared> {
  let shared = await shareCurrentState(privateValues === 'needed' ? privateValues : privateValues === true);
  if (include.length > 0 && privateValues !== true) {
    const items = shared.contents ?? [];
    const unknown = include.find((wanted) => !items.some(({ name }) => name === wanted));
    if (unknown !== undefined) throw new Error(`share: no private value has the name ${unknown}`);
    shared = await shareCurrentState(
      items.flatMap(({ id, name, is }) => (is === 'kept' || include.includes(name) ? id : [])),
    );
  }
  const { contents, written: _written, ...rest } = shared;
  return { ...rest, ...(contents && { contents: contents.map(({ id: _id, text: _text, ...item }) => item) }) };
}

/** Exports the state that is shown. Placeholders replace private values, unless they are asked for. */
export async function shareCurrentState(privateValues: KeptValues = false): Promise<Shared> {
  const { view } = useCluster.getState();
  const { link, file, at, hash, contents, needed } = await call({
    call: 'share',
    view,
    marks: exportBookmarks(),
    privateValues,
    published: publishedTexts(),
    screen: { whatIf: shownInquiry(), compared: await sharedComparison(privateValues) },
  });
  const shared = {
    address: withLayerChoices(urlWithSession(link, location.href)),
    file,
    at,
    hash,
    ...(contents && { contents }),
    ...(needed && { needed }),
  };
  return (
    sheets?.add(
      shared,
      privateValues === true ? null : (contents ?? []).flatMap(({ id, is }) => (is === 'kept' ? id : [])),
    ) ?? shared
  );
}
