/** The bar at the top: scenario, views, Open, lessons, teaching, sharing and the More menu. */

import { t } from '@lingui/core/macro';
import { BookOpen, ChevronDown, ListChecks, type LucideIcon, Search, Share2 } from 'lucide-react';
import { Suspense } from 'react';
import { Button, type ButtonProps } from '../../components/button.tsx';
import { lazyAfter, lazyWithRetry } from '../../components/lazy.tsx';
import { Logo } from '../../components/logo.tsx';
import { timeText } from '../../narration/time-text.ts';
import { TIGHT } from '../../state/breakpoints.ts';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { type DialogId, openDialog } from '../../state/dialog.ts';
import { firstPaint } from '../../state/first-paint.ts';
import { useMedia } from '../../state/hooks.ts';
import { FullScreenButton } from '../full-screen-button.tsx';
import { IntroOffer } from './intro-offer.tsx';
import { MoreMenu } from './more-menu.tsx';
import { ViewTabs } from './view-tabs.tsx';

const SimulateButton = lazyWithRetry(() => import('./simulate-button.tsx'));
const CopyNotes = lazyAfter(firstPaint, () => import('./copy-notes.tsx'));

export function TopBar() {
  const isTight = useMedia(TIGHT);
  return (
    <header className="grid h-12 flex-none grid-cols-[minmax(0,1fr)_auto_minmax(max-content,1fr)] items-center gap-2 pr-3 pl-5 narrow:grid-cols-[minmax(0,1fr)_auto_auto] narrow:gap-1 narrow:pl-2 low:h-9">
      <div className="flex min-w-0 items-center gap-1">
        <h1 translate="no" className="flex items-center gap-2 text-[17px] font-bold tracking-[-0.01em]">
          <Logo />
          <span className="max-md:sr-only">Swarmscope</span>
        </h1>
        <ScenarioButton />
      </div>
      <div data-control="views">
        <ViewTabs />
      </div>
      <Actions iconsOnly={isTight} />
    </header>
  );
}

export function PhoneTopBar() {
  return (
    <header className="flex-none">
      <div className="flex min-h-11 items-center pr-1 pl-3">
        <h1 translate="no">
          <span className="sr-only">Swarmscope</span>
          <Logo size={22} />
        </h1>
        <ScenarioButton />
        <Actions iconsOnly isPhone />
      </div>
      {/* The row is hidden if it would hold only one tab, because the view needs the space. */}
      <div data-control="views" className="mb-1 h-11 px-2 in-data-[hidden~=views]:hidden">
        <ViewTabs />
      </div>
    </header>
  );
}

function Actions({ iconsOnly, isPhone = false }: { iconsOnly: boolean; isPhone?: boolean }) {
  const hasScenarios = useCapability('scenarios');
  // `taken-home` is the scenario name of a copy of a real swarm (`COPIED_SWARM`).
  const isCopy = useCluster((state) => state.start?.name === 'taken-home');
  const isImported = useCluster((state) => state.start?.imported !== undefined);
  // The width allows for the German labels.
  const hasSpaceForTeach = useMedia('(min-width: 1200px)');
  const labelled = (label: string, icon: LucideIcon): ButtonProps =>
    iconsOnly ? { icon, 'aria-label': label } : { children: label };
  return (
    <div className={`flex flex-none items-center justify-end desktop:gap-0.5 ${isPhone ? 'ml-auto' : ''}`}>
      {hasScenarios && <IntroOffer />}
      {isCopy && <CopyNotes />}
      {isImported && <DialogButton dialog="assumptions" {...labelled(t`Assumptions`, ListChecks)} />}
      {hasScenarios ? (
        <>
          <DialogButton dialog="lessons" {...labelled(t`Learn`, BookOpen)} />
          {hasSpaceForTeach && <DialogButton dialog="teach">{t`Teach`}</DialogButton>}
          <DialogButton dialog="open" id="open-button" className="max-[900px]:hidden">{t`Open`}</DialogButton>
          <DialogButton
            dialog="share"
            data-control="share"
            {...labelled(t`Share`, Share2)}
            aria-label={t`Share this moment`}
          />
        </>
      ) : (
        <Suspense fallback={null}>
          <SimulateButton />
        </Suspense>
      )}
      <DialogButton
        dialog="palette"
        // A narrow phone has no space for it, and offers it in the More menu.
        className="max-[400px]:hidden"
        icon={Search}
        aria-label={t`Search`}
        tooltip={t`Search (also Ctrl+K)`}
      />
      <FullScreenButton />
      <MoreMenu hasTeach={!hasSpaceForTeach} />
    </div>
  );
}

/** Names the scenario and opens the chooser. For a real swarm it shows the state of the connection instead. */
function ScenarioButton() {
  const title = useCluster((state) => state.start?.title) ?? t`Loading`;
  const seed = useCluster((state) => state.snapshot?.seed) ?? 0;
  const stale = useCluster((state) => state.snapshot?.stale ?? null);
  const canChoose = useCapability('scenarios');
  const canWrite = useCapability('write');
  if (!canChoose) {
    const time = timeText(stale?.lastGoodAt ?? stale?.since ?? 0, 0);
    return (
      <span title={stale?.reason ?? title} className="flex min-w-0 items-baseline gap-2 px-2 text-t2">
        <span className="truncate">{title}</span>
        {!canWrite && <span className="flex-none text-small phone:hidden">{t`read-only`}</span>}
        {stale && <span className="flex-none text-small font-semibold text-danger">{t`Stale since ${time}`}</span>}
      </span>
    );
  }
  return (
    <DialogButton
      dialog="starts"
      data-control="scenario"
      aria-label={t`Scenario: ${title}, seed ${seed}`}
      tooltip={t`Choose another scenario (this one has seed ${seed})`}
      className="min-w-0 shrink!"
    >
      <span className="truncate">{title}</span>
      <ChevronDown size={14} aria-hidden="true" className="flex-none" />
    </DialogButton>
  );
}

function DialogButton({ dialog, ...button }: ButtonProps & { dialog: DialogId }) {
  return <Button variant="quiet" aria-haspopup="dialog" onClick={() => openDialog(dialog)} {...button} />;
}
