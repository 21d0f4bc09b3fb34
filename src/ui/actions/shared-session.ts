/** Sessions that come and go: opens one from the address, a link or a file, and makes a link of the moment that is shown. */
import type { KeptOutcome, SessionSource } from '../../protocol/worker-messages.ts';
import { usePanels } from '../state/panels.ts';
import { addressWith, sessionInAddress } from '../state/requested-session.ts';
import { viewNamed } from '../state/views.ts';
import { call, onSession } from '../state/worker-client.ts';
import { useWorld } from '../state/world.ts';
import { marksNow, takeBookmarks } from './bookmarks.ts';
import { linkedView } from './requested-view.ts';

/** Chats and mail cut longer addresses; browsers themselves take far longer ones. */
export const longestLink = 16_000;

/** Called once, before the page is on the line: the session of the address may have been opened already. */
export function startSharing(): void {
  onSession(({ failure, lens, marks, kept }) => {
    if (marks) takeBookmarks(marks);
    if (kept) noteKept(kept);
    const linked = kept && useWorld.getState().worldNumber <= 1 ? linkedView() : undefined;
    if (failure !== null) usePanels.getState().set({ dialog: 'share', sessionFailure: failure });
    else useWorld.getState().setLens(linked ?? viewNamed(lens) ?? useWorld.getState().lens);
  });
  addEventListener('hashchange', () => {
    const session = sessionInAddress(location.hash);
    if (session !== null) void openSession({ link: session });
  });
}

/** The world that was here before goes on, or what the address asks for takes its place. */
function noteKept(kept: KeptOutcome): void {
  usePanels.getState().set({ kept });
  if (kept.is === 'here') takeBookmarks(kept.view.marks ?? []);
  if (kept.is === 'here' || useWorld.getState().worldNumber > 1) return;
  const session = sessionInAddress(location.hash);
  if (session !== null) void openSession({ link: session });
  else beginLessonOfAddress();
}

/** `?lesson=ID`. */
export function beginLessonOfAddress(): void {
  const lesson = new URLSearchParams(location.search).get('lesson');
  if (lesson) usePanels.getState().set({ lesson, sheet: 'lesson', sheetUp: true });
}

/** Plays a session to its moment. True: it is shown now; else the dialog says why not. */
export async function openSession(moment: SessionSource): Promise<boolean> {
  const { failure, kept } = await call<'open'>({ call: 'open', moment });
  return failure === null && (kept === undefined || kept.is === 'here');
}

/** The moment that is shown, to be handed on. */
export interface Shared {
  address: string;
  file: string;
  at: number;
  hash: string;
}

export async function shareMoment(): Promise<Shared> {
  const { lens } = useWorld.getState();
  const { link, file, at, hash } = await call<'share'>({ call: 'share', lens, marks: marksNow() });
  return { address: addressWith(link, location.href), file, at, hash };
}
