/** The layout for a narrow window: the same tabs and buttons, the picture first, and one panel at a time below it. */
import { t } from '@lingui/core/macro';
import { Suspense, useEffect } from 'react';
import { lazyWithRetry } from '../components/lazy.tsx';
import { useEditorOf } from '../features/terminal/editor/open-editors.ts';
import { useTerminalHost } from '../features/terminal/terminal-host.ts';
import { TerminalPanel } from '../features/terminal/terminal-panel.tsx';
import { TimeBar } from '../features/timeline/scrubber.tsx';
import { useCluster } from '../state/cluster-store.ts';
import { useComparison } from '../state/comparison.ts';
import { usePanels } from '../state/panels.ts';
import { ComparePanel, LessonPanel, SidePanel } from './lazy-parts.ts';
import { PhoneTopBar } from './top-bar/top-bar.tsx';
import { ViewOrComparison } from './view-area.tsx';

const LessonBar = lazyWithRetry(() => import('../features/lessons/lesson-bar.tsx'));

export function Phone() {
  useEffect(
    () =>
      useCluster.subscribe((state, before) => {
        if (state.isInspecting && (state.selection !== before.selection || !before.isInspecting))
          usePanels.getState().set({ sheet: 'inspector', browserOpen: false });
      }),
    [],
  );
  const hasEditor = useEditorOf(useTerminalHost()) !== null;
  const browserOpen = usePanels((state) => state.browserOpen);
  const terminalOpen = usePanels((state) => state.sheet === 'terminal') || browserOpen || hasEditor;
  const onFold = (folded: boolean) =>
    usePanels.getState().set({ sheet: folded ? 'inspector' : 'terminal', browserOpen: false });
  return (
    <div className="flex h-dvh flex-col overflow-hidden">
      <PhoneTopBar />
      <main className="flex min-h-0 flex-1 flex-col">
        <ViewOrComparison />
      </main>
      <Sheet isCovered={terminalOpen} />
      <TimeBar phone />
      <div className={`flex-none ${browserOpen ? 'h-[50dvh]' : terminalOpen ? 'h-[40dvh]' : 'h-12'}`}>
        <TerminalPanel folded={!terminalOpen} onFold={onFold} />
      </div>
    </div>
  );
}

/** The panel below the picture: the inspector, the lesson or the comparison. Its handle makes it taller. */
function Sheet({ isCovered }: { isCovered: boolean }) {
  const wanted = usePanels((state) => state.sheet);
  const isUp = usePanels((state) => state.sheetUp);
  const eventsOpen = usePanels((state) => state.eventsOpen);
  const hasLesson = usePanels((state) => state.lesson !== null || state.editingLesson);
  const available = {
    inspector: useCluster((state) => state.isInspecting) || eventsOpen,
    lesson: hasLesson,
    compare: useComparison((state) => state.active !== null),
    terminal: false,
  };
  const shown = isCovered
    ? undefined
    : ([wanted, 'inspector', 'lesson', 'compare'] as const).find((one) => available[one]);
  const lessonBar = <Suspense fallback={null}>{hasLesson && shown !== 'lesson' && <LessonBar />}</Suspense>;
  if (!shown) return <aside aria-label={t`Guide`}>{lessonBar}</aside>;
  return (
    <aside
      aria-label={shown === 'inspector' ? t`Inspector` : t`Guide`}
      className={`flex flex-none flex-col border-t border-line bg-chrome ${isUp ? 'h-[48dvh]' : 'h-[28dvh]'}`}
    >
      <button
        type="button"
        aria-expanded={isUp}
        aria-label={isUp ? t`Collapse the panel` : t`Expand the panel`}
        onClick={() => usePanels.getState().set({ sheetUp: !isUp })}
        className="flex h-6 w-full flex-none items-center justify-center"
      >
        <span className="h-1 w-9 rounded-full bg-line2" />
      </button>
      {lessonBar}
      <div className={`relative flex min-h-0 flex-1 flex-col ${shown === 'inspector' ? 'overflow-y-auto' : ''}`}>
        <Suspense fallback={null}>
          {shown === 'inspector' ? <SidePanel /> : shown === 'lesson' ? <LessonPanel /> : <ComparePanel />}
        </Suspense>
      </div>
    </aside>
  );
}
