/** Opens sessions from the address, a link or a file, and creates a link to the moment that is shown. */
import type { AutosaveOutcome, SessionSource } from '../../protocol/worker-messages.ts';
import { useWorld } from '../state/cluster-store.ts';
import { usePanels } from '../state/panels.ts';
import { addressWith, sessionInAddress } from '../state/requested-session.ts';
import { viewNamed } from '../state/views.ts';
import { call, onSession } from '../state/worker-client.ts';
import { marksNow, takeBookmarks } from './bookmarks.ts';
import { linkedView } from './requested-view.ts';

/** Chats and mail cut longer addresses; browsers themselves take far longer ones. */
export const longestLink = 16_000;

/** Called once before the page connects to the worker, which may already have opened the address's session. */
export function startSharing(): void {
  onSession(({ failure, lens, marks, kept, replay, rescued = [] }) => {
    usePanels.getState().set({ differences: replay?.differences ?? [], rescuedFiles: rescued });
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

/** Resumes the autosaved cluster, or falls back to what the address asks for. */
function noteKept(kept: AutosaveOutcome): void {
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

/** Replays a session. Returns true if it is shown; otherwise the dialog explains why not. */
export async function openSession(moment: SessionSource): Promise<boolean> {
  const { failure, kept } = await call<'open'>({ call: 'open', moment });
  return failure === null && (kept === undefined || kept.is === 'here');
}

/** Returns the moment that is shown in shareable form. */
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
