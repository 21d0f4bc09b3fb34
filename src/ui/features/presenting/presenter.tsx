/** What a talk adds to any layout: the blank screen, the spotlight, and the speaker notes in their window. */

import { t } from '@lingui/core/macro';
import { type JSX, useEffect } from 'react';
import { createPortal } from 'react-dom';
import { startLoop } from './loop.ts';
import { closeNotes, useNotesWindow } from './notes-window.ts';
import PresenterBar from './presenter-bar.tsx';
import { usePresenter } from './presenter-state.ts';
import { SpeakerNotes } from './speaker-notes.tsx';
import { Spotlight } from './spotlight.tsx';

export default function Presenter({ hasBar }: { hasBar: boolean }): JSX.Element {
  const { blank, spotlight } = usePresenter();
  const notes = useNotesWindow((state) => state.notes);
  useEffect(() => closeNotes, []);
  useEffect(startLoop, []);
  return (
    <>
      {hasBar && <PresenterBar />}
      {spotlight && <Spotlight />}
      {blank && (
        <div
          role="img"
          aria-label={t`Blank screen. Press B to show the page.`}
          className="fixed inset-0 z-50 bg-[#000]"
        />
      )}
      {notes && createPortal(<SpeakerNotes />, notes.document.body)}
    </>
  );
}
