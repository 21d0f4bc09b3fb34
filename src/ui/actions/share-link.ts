/** Link sharing: creates a link to the moment that is shown, and opens sessions from the URL, a link or a file. */

import type { SharedItem } from '../../protocol/import.ts';
import type { AutosaveOutcome, SessionSource } from '../../protocol/worker-messages.ts';
import { useCluster } from '../state/cluster-store.ts';
import { closeDialog, openDialog, useDialog } from '../state/dialog.ts';
import { useDock } from '../state/dock.ts';
import { firstPaint } from '../state/first-paint.ts';
import { useGuide } from '../state/guide.ts';
import { useAwaitsLinkedCluster } from '../state/linked-cluster.ts';
import { useOpening } from '../state/opening.ts';
import {
  assignmentInUrl,
  isLinkPending,
  lessonInUrl,
  markLinkPending,
  sessionInUrl,
  urlWithSession,
} from '../state/requested-session.ts';
import { servedSession } from '../state/server-connection.ts';
import { changeSettings } from '../state/settings.ts';
import { viewNamed } from '../state/views.ts';
import { call, onSession } from '../state/worker-client.ts';
import { exportBookmarks, importBookmarks } from './bookmarks.ts';
import { embeddedIn, linkedView } from './requested-view.ts';

/** Chat and mail programs truncate longer URLs; browsers accept far longer ones. */
export const longestLink = 16_000;

/** Called once before the page connects to the worker, which may already have opened the session in the URL. */
export function startSharing(): void {
  onSession(({ failure, lens: view, marks, kept: outcome, replay, rescued = [], cancelled, keepsCluster }) => {
    const source = cancelled && standsAlone(cancelled) ? cancelled : null;
    useOpening.setState({
      replay: replay?.match === 'different' || replay?.match === 'unverified' ? replay : null,
      rescuedFiles: rescued,
      cancelled: cancelled ? { source } : null,
      keptCluster: keepsCluster ? useCluster.getState().sessionNumber : null,
    });
    // A browser does not navigate to the address that it shows, so a cancelled link could not be opened again.
    if (source && 'link' in source) history.replaceState(null, '', location.href.replace(/#.*$/s, ''));
    else if (!cancelled && isLinkPending()) markLinkPending(false);
    if (marks) importBookmarks(marks);
    if (outcome) handleRestoreOutcome(outcome, keepsCluster);
    if (cancelled) return;
    if (failure === null && !outcome) closeFailureReport();
    const linked = outcome && useCluster.getState().sessionNumber <= 1 ? linkedView() : undefined;
    if (failure !== null) {
      openDialog('share');
      useOpening.setState({ sessionFailure: failure });
    } else useCluster.getState().setView(linked ?? viewNamed(view) ?? useCluster.getState().view);
  });
  addEventListener('hashchange', () => {
    const session = sessionInUrl(location.hash);
    if (session === null) return openLinkedAssignment();
    markLinkPending(true);
    void openSession({ link: session });
  });
  // By then the last cluster is restored, and it is known whether the page watches a real swarm.
  void firstPaint.then(openLinkedAssignment);
}

/** The report is about earlier saved work, and would be taken for that which has just opened. */
function closeFailureReport(): void {
  if (useOpening.getState().sessionFailure === '') return;
  useOpening.setState({ sessionFailure: '' });
  if (useDialog.getState().dialog === 'share') closeDialog();
}

/** A file or another link may be the cluster of a lesson, which is of no use without it. */
function standsAlone(source: SessionSource): boolean {
  return 'link' in source ? source.link === sessionInUrl(location.hash) : !('file' in source);
}

/** An embedded page has no room for lessons. */
function openLinkedAssignment(): void {
  if (assignmentInUrl(location) && embeddedIn(location.search) === null) openDialog('assignment-link');
}

/** Resumes the autosaved cluster, or falls back to what the URL asks for. */
function handleRestoreOutcome(outcome: AutosaveOutcome, keepsCluster = false): void {
  useOpening.setState({ autosaveNotice: outcome });
  if (outcome.is === 'here') importBookmarks(outcome.view.marks ?? []);
  if (outcome.is === 'here' || keepsCluster || useCluster.getState().sessionNumber > 1) return;
  // The cancelled autosave began with the session in the URL, which would take nearly as long.
  const session = outcome.is === 'stopped' ? null : sessionInUrl(location.hash);
  if (session !== null) void openSession({ link: session });
  else beginLessonFromUrl();
}

/** Starts the lesson named by `?lesson=ID`, or the presenter, which opens what `?scene=ID` or `?talk=ID` names. */
export function beginLessonFromUrl(): void {
  const wanted = new URLSearchParams(location.search);
  const lesson = lessonInUrl(location.search);
  // Presentation mode, which is remembered between visits, has no room for a lesson.
  if (lesson) {
    useGuide.setState({ lesson });
    useDock.setState({ sheet: 'lesson', sheetUp: true });
    changeSettings({ presentationMode: false });
  } else if (wanted.has('scene') || wanted.has('talk')) useGuide.setState({ presenting: true });
  // An embedded page shows no lessons, and a served one has a cluster of its own.
  const bringsCluster = lesson ? embeddedIn(location.search) === null : useGuide.getState().presenting;
  useAwaitsLinkedCluster.setState(bringsCluster && servedSession() === null);
}

/** Replays a session. Returns true if it is shown; otherwise a dialog or a notice explains why not. */
export async function openSession(moment: SessionSource): Promise<boolean> {
  const { failure, kept: outcome } = await call({ call: 'open', moment });
  return failure === null && (outcome === undefined || outcome.is === 'here');
}

/** Repeats an opening that was cancelled. A link returns to the URL, which opens it. */
export function openAgain(source: SessionSource): void {
  if ('link' in source) location.hash = `s=${encodeURIComponent(source.link)}`;
  else void openSession(source);
}

/** The moment that is shown, as a link and as a file. */
export interface Shared {
  address: string;
  file: string;
  at: number;
  hash: string;
  /** Present for an imported stack or swarm. */
  contents?: SharedItem[];
}

/** The private values of an import are replaced with placeholders, unless they are asked for. */
export async function shareMoment(options?: { privateValues?: boolean }): Promise<Shared> {
  const { view } = useCluster.getState();
  const privateValues = options?.privateValues === true;
  const { link, file, at, hash, contents } = await call({
    call: 'share',
    lens: view,
    marks: exportBookmarks(),
    privateValues,
  });
  return { address: urlWithSession(link, location.href), file, at, hash, ...(contents && { contents }) };
}
