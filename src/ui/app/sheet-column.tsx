/** A lab sheet, with the Browser for its links and the lesson editor for its draft. */
import type { JSX } from 'react';
import { retrying } from '../../lib/retry.ts';
import { setPlaying } from '../actions/time-control.ts';
import { SheetPanel } from '../features/sheet/sheet-panel.tsx';
import { openPage } from '../state/asked-page.ts';
import { changeSettings } from '../state/settings.ts';

function browse(url: string): void {
  // Presentation mode has no Browser.
  changeSettings({ presentationMode: false });
  setPlaying(true);
  openPage(url);
}

async function draft(source: string): Promise<void> {
  (await retrying(() => import('../features/authoring/lesson-recorder.ts'))).editMarkdown(source);
}

export default function SheetColumn(): JSX.Element {
  return <SheetPanel onBrowse={browse} onDraft={draft} />;
}
