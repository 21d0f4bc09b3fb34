/** Creates a link to the state that is shown, and opens sessions (recorded clusters) from a URL, link or file. */

import { parseJson } from '../../lib/parse-json.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import type { KeptValues, SharedItem } from '../../protocol/own-text.ts';
import type { PageCall, SessionSource, SharedScreen } from '../../protocol/worker-messages.ts';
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
  /** Returns the user's own part of the open sheet. */
  ownPart(): Promise<unknown>;
  /** `masked` is that part as it may leave. */
  add(shared: Shared, masked: unknown): Promise<Shared>;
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
      replay: replay?.match === 'different' || replay?.match === 'unverified' || replay?.omitted ? replay : null,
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
  /** Present if the cluster has text of the user's own. */
  contents?: SharedItem[];
}

export interface ShareOptions {
  privateValues?: boolean;
  /** The names of the texts that leave, as `contents` has them. */
  include?: readonly string[];
}

/** Its result may end up in a log, so the list has no texts. */
export type ScriptShared = Omit<Shared, 'contents'> & { contents?: Pick<SharedItem, 'kind' | 'name' | 'is'>[] };

const scriptsName = ({ name, isEarlier }: SharedItem): string => (isEarlier ? `${name}~` : name);

/** A file may be named without its folders. */
const isCalled = (item: SharedItem, wanted: string): boolean =>
  scriptsName(item) === wanted || (item.kind === 'file' && scriptsName(item).endsWith(`/${wanted}`));

/** Shares for a script, which gets what it asks for, whatever was chosen in the dialog. */
export async function shareForScript({
  privateValues = false,
  include = [],
}: ShareOptions = {}): Promise<ScriptShared> {
  if (typeof privateValues !== 'boolean')
    throw new Error('share: privateValues must be true or false. Name single texts with include.');
  const items = include.length > 0 ? await listSharedTexts() : [];
  const unknown = include.find((wanted) => !items.some((item) => isCalled(item, wanted)));
  if (unknown !== undefined) throw new Error(`share: none of your texts has the name ${unknown}`);
  const ids = items.flatMap((item) => (include.some((wanted) => isCalled(item, wanted)) ? item.id : []));
  const { contents, ...rest } = await shareCurrentState(privateValues || ids);
  return {
    ...rest,
    ...(contents && { contents: contents.map((item) => ({ kind: item.kind, name: scriptsName(item), is: item.is })) }),
  };
}

/** Describes the state that is shown to the worker. */
export async function leavingState(privateValues: KeptValues | undefined): Promise<Omit<PageCall<'share'>, 'call'>> {
  return {
    view: useCluster.getState().view,
    marks: exportBookmarks(),
    privateValues,
    published: publishedTexts(),
    beside: await sheets?.ownPart(),
    screen: { whatIf: shownInquiry() },
  };
}

/** Lists the user's own text in the state that is shown, as it would leave with these ticks. */
export async function listSharedTexts(ticks?: string[]): Promise<SharedItem[]> {
  return (await call({ call: 'list-texts', ...(await leavingState(ticks)) })).contents;
}

/** Exports the state that is shown, with only that text of the user's which is asked for. */
export async function shareCurrentState(privateValues: KeptValues = false): Promise<Shared> {
  const state = await leavingState(privateValues);
  const screen = { ...state.screen, compared: await sharedComparison(privateValues) };
  const { link, file, at, hash, contents, beside } = await call({ call: 'share', ...state, screen });
  const shared = {
    address: withLayerChoices(urlWithSession(link, location.href)),
    file,
    at,
    hash,
    ...(contents && { contents }),
  };
  return sheets?.add(shared, beside) ?? shared;
}
