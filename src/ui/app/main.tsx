/** The page's entry point. */

import { I18nProvider } from '@lingui/react';
import { StrictMode, Suspense } from 'react';
import { createRoot } from 'react-dom/client';
import { i18n } from '#i18n';
import { followChosenLanguage } from '../actions/language.ts';
import { loadFonts } from '../state/fonts.ts';
import { isComparisonFrame } from '../state/is-comparison-frame.ts';
import '../look/hidden-parts.css';
import { App } from './app.tsx';
import { DownloadNotice } from './download-notice.tsx';
import '../look/page.css';
import { ErrorBoundary, PageFailure } from '../components/error-boundary.tsx';
import { lazyWithRetry } from '../components/lazy.tsx';
import { startPage } from './start-page.ts';
import { tolerateTranslator } from './translator/tolerate-translator.ts';

const ComparisonFrame = lazyWithRetry(() => import('./comparison-frame.tsx'));

function begin(): void {
  void loadFonts();
  tolerateTranslator();
  startPage();
  // The worker cannot start until this task has ended.
  setTimeout(render);
}

function render(): void {
  createRoot(document.getElementById('root') as HTMLElement).render(
    <StrictMode>
      <I18nProvider i18n={i18n}>
        <ErrorBoundary fallback={PageFailure}>
          {isComparisonFrame() ? (
            <Suspense fallback={null}>
              <ComparisonFrame />
              <div className="fixed right-3 bottom-3 z-20 ml-3">
                <DownloadNotice />
              </div>
            </Suspense>
          ) : (
            <App />
          )}
        </ErrorBoundary>
      </I18nProvider>
    </StrictMode>,
  );
}

void followChosenLanguage(begin);
