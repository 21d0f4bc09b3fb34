/** Shows a lab sheet (a tutorial with runnable commands), and connects it to the Browser tab and the lesson editor. */
import type { JSX } from 'react';
import { retrying } from '../../lib/retry.ts';
import { setPlaying } from '../actions/time-control.ts';
import { SheetPanel } from '../features/sheet/sheet-panel.tsx';
import { useSheet } from '../player/sheet/sheet-store.ts';
import { openPage } from '../state/requested-page.ts';
import { ColumnLoading } from './loading.tsx';

function browse(url: string): void {
  setPlaying(true);
  openPage(url);
}

async function draft(source: string): Promise<void> {
  (await retrying(() => import('../features/authoring/edited-lesson.ts'))).editMarkdown(source);
}

export default function SheetColumn(): JSX.Element {
  const isOpen = useSheet(({ open }) => open !== null);
  return isOpen ? <SheetPanel onBrowse={browse} onDraft={draft} /> : <ColumnLoading />;
}
