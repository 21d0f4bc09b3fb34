/** The page's entry point. It connects to the worker that `boot.ts` has started. */
import { I18nProvider } from '@lingui/react';
import { StrictMode, Suspense } from 'react';
import { createRoot } from 'react-dom/client';
import { i18n } from '#i18n';
import { startPace } from '../actions/time-control.ts';
import { isBeside } from '../state/is-comparison-frame.ts';
import { App } from './app.tsx';
import { booted } from './boot.ts';
import '../look/page.css';
import { applyRequestedView } from '../actions/requested-view.ts';
import { beginLessonOfAddress, startSharing } from '../actions/share-link.ts';
import { Rescue } from '../components/error-boundary.tsx';
import { part } from '../components/lazy.tsx';
import { forgetEditors, startEditors } from '../features/terminal/editor/open-editors.ts';
import { startFollowingLiveHost } from '../features/terminal/terminal-host.ts';
import { useWorld } from '../state/cluster-store.ts';
import { usePanels } from '../state/panels.ts';
import { forgetPreviews, startPreviews } from '../state/preview-state.ts';
import { forgetTerminals, startTerminals } from '../state/terminal-sessions.ts';
import { startProjector, startTheme } from '../state/theme.ts';
import { connectWorld, showFirstWorld } from '../state/worker-client.ts';
import { createSwarmscope, type Swarmscope } from './scripting.ts';

declare global {
  interface Window {
    swarmscope: Swarmscope;
  }
}

const BesideApp = part(() => import('./comparison-frame.tsx'));

function begin(): void {
  const { connect, first, early, onBroken, startFailure, wasHere } = booted;
  startTheme();
  startProjector();
  startTerminals();
  startEditors();
  startPreviews();
  useWorld.subscribe((state, before) => {
    if (state.worldNumber === before.worldNumber) return;
    forgetTerminals();
    forgetEditors();
    forgetPreviews();
    usePanels.getState().set({ terminalHost: null });
  });
  if (!isBeside()) startFollowingLiveHost();
  onBroken((message) => useWorld.getState().crashed(message, ''));
  if (startFailure) usePanels.getState().set({ dialog: 'starts', startFailure });
  if (!isBeside()) startSharing();
  if (!wasHere) beginLessonOfAddress();
  if (!isBeside()) applyRequestedView(location.search);
  if (first) showFirstWorld(first);
  connectWorld(connect(), early);
  if (!isBeside()) startPace();
  window.swarmscope = createSwarmscope();
  createRoot(document.getElementById('root') as HTMLElement).render(
    <StrictMode>
      <I18nProvider i18n={i18n}>
        <Rescue>
          {isBeside() ? (
            <Suspense fallback={null}>
              <BesideApp />
            </Suspense>
          ) : (
            <App />
          )}
        </Rescue>
      </I18nProvider>
    </StrictMode>,
  );
}

begin();
