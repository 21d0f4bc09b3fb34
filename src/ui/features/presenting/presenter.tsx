/** The controls for presenting to a class: the navigation bar, blank screen, spotlight and speaker notes window. */

import { t } from '@lingui/core/macro';
import { ChevronLeft, ChevronRight, Download, Hand } from 'lucide-react';
import { type JSX, useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { dispatchClick } from '../../actions/clicker.ts';
import { embeddedPartsIn } from '../../actions/requested-view.ts';
import { Alert } from '../../components/alert.tsx';
import { Button } from '../../components/button.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { lazyWithRetry } from '../../components/lazy.tsx';
import { Menu } from '../../components/menu.tsx';
import { leaveActivity } from '../../state/activity/switching.ts';
import { useGuide } from '../../state/guide.ts';
import { useSettings } from '../../state/settings.ts';
import { jumpMenuSections } from './destinations.ts';
import { hasStep, isBusy, toggleAllControls, usePresenter } from './presenter-state.ts';
import { prepareWindow, SpeakerNotes } from './speaker-notes.tsx';
import { Spotlight } from './spotlight.tsx';

const ExportDialog = lazyWithRetry(() => import('./export/export-dialog.tsx'));

/** In presentation mode the bar floats over the header. Otherwise it is the last row of the page. */
const FLOATING_CLASSES = 'md:fixed md:top-0 md:right-12 md:z-20';

const isEmbedded = embeddedPartsIn(location.search) !== null;

export default function Presenter(): JSX.Element {
  const state = usePresenter();
  const { talk, positions, at, blank, spotlight, controls, failure } = state;
  const floats = useSettings(({ presentationMode }) => presentationMode) && !isEmbedded;
  const hasScene = useGuide(({ stage }) => stage === 'scene');
  const [notesWindow, setNotesWindow] = useState<Window | null>(null);
  const [isBlocked, setBlocked] = useState(false);
  useEffect(() => () => notesWindow?.close(), [notesWindow]);
  const openNotes = () => {
    const opened = window.open('', 'swarmscope-notes', 'width=560,height=640');
    setBlocked(opened === null);
    if (opened) setNotesWindow(prepareWindow(opened, () => setNotesWindow(null)));
  };
  return (
    <>
      <aside
        aria-label={t`Presenter`}
        aria-busy={isBusy(state)}
        className={`flex flex-none flex-wrap items-center justify-end gap-1.5 rounded-card bg-stage p-1 ${floats ? FLOATING_CLASSES : ''}`}
      >
        {!talk && failure && <Alert message={failure} className="max-w-64 truncate px-2 text-danger" />}
        <Menu variant={talk ? 'quiet' : 'primary'} sections={() => jumpMenuSections(state)}>
          {talk ? (
            <>
              <span className="max-w-40 truncate xl:max-w-72">{talk.stops[positions[at]!.stop]!.title}</span>{' '}
              {`${at + 1}/${positions.length}${isBusy(state) ? ' …' : ''}`}
            </>
          ) : (
            t`Choose a scene`
          )}
        </Menu>
        {talk && (
          <>
            {talk.stops[positions[at]!.stop]!.kind === 'scene' && (
              <Button
                icon={Hand}
                aria-label={t`Show all controls`}
                aria-pressed={controls}
                onClick={toggleAllControls}
              />
            )}
            <Button
              icon={ChevronLeft}
              aria-label={t`Previous step`}
              shortcut="PageUp"
              aria-disabled={!hasStep('back')}
              onClick={() => dispatchClick('back')}
            />
            <Button
              icon={ChevronRight}
              aria-label={t`Next step`}
              shortcut="PageDown"
              aria-disabled={!hasStep('next')}
              onClick={() => dispatchClick('next')}
            />
          </>
        )}
        {!isEmbedded && (
          <DialogButton
            hidden={!hasScene}
            icon={Download}
            aria-label={t`Export this scene`}
            dialog={(close) => <ExportDialog onClose={close} />}
          />
        )}
        {!notesWindow && (
          <Button onClick={openNotes}>{isBlocked ? t`Pop-up blocked. Try again` : t`Speaker notes`}</Button>
        )}
        <Button variant="quiet" onClick={() => void leaveActivity()}>
          {t`End`}
        </Button>
      </aside>
      {spotlight && <Spotlight />}
      {blank && (
        <div
          role="img"
          aria-label={t`Blank screen. Press B to show the page.`}
          className="fixed inset-0 z-50 bg-[#000]"
        />
      )}
      {notesWindow && createPortal(<SpeakerNotes />, notesWindow.document.body)}
    </>
  );
}
