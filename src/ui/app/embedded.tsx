/** The page within another one: the stage with its narrator, and of the rest what the address asks for. */
import { t } from '@lingui/core/macro';
import { ExternalLink } from 'lucide-react';
import { Suspense } from 'react';
import type { EmbeddedPart } from '../actions/requested-view.ts';
import { part } from '../components/part.tsx';
import { TerminalPanel } from '../features/terminal/terminal-panel.tsx';
import { BackButton, Clock, PlayButton, Rate, StepButton } from '../features/timeline/transport.tsx';
import { useAfterFirstPicture } from '../state/first-picture.ts';
import { StageView } from './stage-view.tsx';
import { LensTabs } from './top-bar/top-bar.tsx';

const Inspector = part(() => import('../features/inspector/inspector.tsx'));

export function Embedded({ parts }: { parts: readonly EmbeddedPart[] }) {
  const hasPicture = useAfterFirstPicture();
  const has = (part: EmbeddedPart) => parts.includes(part);
  return (
    <div className="flex h-dvh flex-col overflow-hidden bg-stage">
      <h1 className="sr-only">Swarmscope</h1>
      {has('lenses') && (
        <header className="flex h-10 flex-none border-b border-line bg-chrome px-2">
          <LensTabs className="flex h-full" grow />
        </header>
      )}
      <div className="flex min-h-0 flex-1">
        <main className="flex min-w-0 flex-1">
          <StageView />
        </main>
        {has('inspector') && (
          <aside
            aria-label={t`Inspector`}
            className="flex w-[min(340px,42vw)] flex-none flex-col border-l border-line bg-chrome"
          >
            <Suspense fallback={null}>{hasPicture && <Inspector />}</Suspense>
          </aside>
        )}
      </div>
      {has('terminal') && (
        <div className="h-[38%] min-h-0 flex-none">
          <TerminalPanel />
        </div>
      )}
      <footer className="flex h-10 flex-none items-center gap-1 border-t border-line bg-chrome px-2">
        {has('time') && (
          <>
            <BackButton className="size-8" />
            <PlayButton className="h-8 w-10" />
            <StepButton className="size-8" />
            <Clock className="ml-2" />
            <Rate className="ml-2" />
          </>
        )}
        <WholePage />
      </footer>
    </div>
  );
}

/** The same world with all that belongs to it, in a tab of its own. */
function WholePage() {
  const address = new URL(location.href);
  address.searchParams.delete('embed');
  return (
    <a
      href={address.href}
      target="_blank"
      rel="noreferrer"
      className="ml-auto inline-flex h-8 items-center gap-2 rounded-control px-2 text-small text-t2 hover:bg-raise hover:text-t1"
    >
      {t`Open in Swarmscope`}
      <ExternalLink size={16} strokeWidth={1.75} aria-hidden="true" />
    </a>
  );
}
