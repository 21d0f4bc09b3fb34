/** The speaker's controls for a talk: its stops, Previous and Next, the export, the notes and End. */

import { t } from '@lingui/core/macro';
import { ChevronLeft, ChevronRight, Download, Hand, Pause, Play } from 'lucide-react';
import { type JSX, useState } from 'react';
import { dispatchClick } from '../../actions/clicker.ts';
import { embeddedPartsIn } from '../../actions/requested-view.ts';
import { Alert } from '../../components/alert.tsx';
import { Button } from '../../components/button.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { lazyWithRetry } from '../../components/lazy.tsx';
import { Menu } from '../../components/menu.tsx';
import { leaveActivity } from '../../state/activity/switching.ts';
import { useGuide } from '../../state/guide.ts';
import { jumpMenuSections } from './destinations.ts';
import { toggleLoop, useLoop } from './loop.ts';
import { openNotes, useNotesWindow } from './notes-window.ts';
import { hasStep, isBusy, toggleAllControls, usePresenter } from './presenter-state.ts';

const ExportDialog = lazyWithRetry(() => import('./export/export-dialog.tsx'));

const isEmbedded = embeddedPartsIn(location.search) !== null;

export default function PresenterBar(): JSX.Element {
  const state = usePresenter();
  const { talk, positions, at, controls, failure } = state;
  const hasScene = useGuide(({ stage }) => stage === 'scene');
  const hasNotes = useNotesWindow(({ notes }) => notes !== null);
  const loop = useLoop((state) => state.loop);
  const [isBlocked, setBlocked] = useState(false);
  return (
    <aside
      aria-label={t`Presenter`}
      aria-busy={isBusy(state)}
      className="flex flex-none flex-wrap items-center justify-end gap-1.5 p-1"
    >
      {!talk && failure && <Alert message={failure} className="max-w-64 truncate px-2 text-danger" />}
      <Menu variant={talk ? 'quiet' : 'primary'} sections={() => jumpMenuSections(state)}>
        {talk ? (
          <>
            <span className="max-w-32 truncate xl:max-w-56">{talk.stops[positions[at]!.stop]!.title}</span>{' '}
            {`${at + 1}/${positions.length}${isBusy(state) ? ' …' : ''}`}
          </>
        ) : (
          t`Choose a scene`
        )}
      </Menu>
      {talk && (
        <>
          {talk.stops[positions[at]!.stop]!.kind === 'scene' && (
            <Button icon={Hand} aria-label={t`Show all controls`} aria-pressed={controls} onClick={toggleAllControls} />
          )}
          {loop !== 'none' && (
            <Button
              icon={loop === 'running' ? Pause : Play}
              aria-label={loop === 'running' ? t`Stop the loop` : t`Play in a loop`}
              onClick={toggleLoop}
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
      {!hasNotes && !isEmbedded && (
        <Button onClick={() => setBlocked(!openNotes())}>
          {isBlocked ? t`Pop-up blocked. Try again` : t`Speaker notes`}
        </Button>
      )}
      {!isEmbedded && <Button variant="quiet" onClick={() => void leaveActivity()}>{t`End`}</Button>}
    </aside>
  );
}
