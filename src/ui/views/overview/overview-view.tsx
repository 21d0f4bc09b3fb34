/** The Overview: the sidebar, and the cluster as cards. A cluster that is too large for cards is shown on the zoomable map instead. */

import { type JSX, type ReactNode, Suspense, useMemo } from 'react';
import { lazyWithRetry } from '../../components/lazy.tsx';
import { useHasLesson } from '../../state/activity/activity.ts';
import { useIsPhone } from '../../state/breakpoints.ts';
import { useDrawings } from '../../state/drawings.ts';
import { useGuide } from '../../state/guide.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { stripHeight } from '../canvas/backends/strip-size.ts';
import { useElementSize } from '../canvas/element-size.ts';
import { useMeasure } from '../canvas/measure.ts';
import { ScrollCue } from '../canvas/scroll-cue.tsx';
import { ClusterDiagram } from './cluster-diagram.tsx';
import { layoutOverview } from './layout/layout.ts';
import { useOverviewModel } from './model/use-model.ts';
import { ShownList, useWantedList } from './networks/open-backends.ts';
import { ClientsBar } from './sidebar/clients-card.tsx';
import { FILE_WIDTH, FileSheet } from './sidebar/file-sheet.tsx';
import { AddMenu, ServicesBar, ServicesBelow } from './sidebar/services-card.tsx';
import { Sidebar } from './sidebar/sidebar.tsx';
import { sidebarWidth } from './sidebar/sidebar-width.ts';
import { useSubject } from './use-subject.ts';

const ClusterMap = lazyWithRetry(() => import('./map/cluster-map.tsx'));
const NodeBackends = lazyWithRetry(() => import('./networks/node-backends.tsx'));

/** Below this width the sidebar moves under the picture. */
const STACKED_BELOW = 720;
/** In free play, nothing else keeps the services in sight, so a small cluster has its sidebar for longer. So it has in a low lesson. */
const SMALL = { nodes: 5, stackedBelow: 700, lowStackedBelow: 590 } as const;
/** A lower picture needs the room of the Clients bar. */
const LOW_BELOW = 300;
/** A picture that is larger in both directions is magnified, in steps of a quarter. */
const USUAL = { width: 1200, height: 420 } as const;
/** Kept free under a stacked picture, so that the Clients box is in sight if possible. */
const CLIENTS_HEIGHT = 50;
/** A lesson also keeps the first service in sight under a stacked picture. */
const SERVICE_HEIGHT = { phone: 58, desktop: 38 } as const;
/** The list of backends keeps clear of the client line. */
const LIST_MARGIN = 14;

export function Overview(): JSX.Element {
  // The border box includes the scrollbar, so a scrollbar that appears does not change the layout.
  const [root, { width, height: rounded }] = useElementSize<HTMLDivElement>('border');
  // Sizes are rounded; one pixel less keeps a fraction from causing a scrollbar.
  const height = rounded - 1;
  const model = useOverviewModel();
  const subject = useSubject(model);
  const measure = useMeasure();
  const isPhone = useIsPhone();
  const hasLesson = useHasLesson();
  const hidesFilter = useHiddenParts(({ hidden }) => hidden.includes('filter'));
  const hidesScale = useHiddenParts(({ hidden }) => hidden.includes('scale'));
  const showsFile = useDrawings(({ file }) => file !== undefined);
  const isLow = height < LOW_BELOW;
  const isStaged = useGuide((state) => state.stage !== null);
  const isSmall = model !== 'too large' && (model?.nodes.length ?? 0) <= SMALL.nodes;
  const usualBelow = isSmall && !isPhone && !hasLesson && !isStaged ? SMALL.stackedBelow : STACKED_BELOW;
  const isStacked =
    width < (isLow && isSmall && hasLesson && !isPhone && !showsFile ? SMALL.lowStackedBelow : usualBelow);
  // Nobody scrolls during a talk, so the services join the bar.
  const hasServiceBar = isStaged && isStacked && !isPhone;
  // In a low picture the bar would hide a quarter of it. A lesson's text points at the bar.
  const barHeight = isStacked && (hasLesson || hasServiceBar || !isLow) ? CLIENTS_HEIGHT : 0;
  const serviceHeight = hasLesson ? SERVICE_HEIGHT[isPhone ? 'phone' : 'desktop'] : 0;
  const free = isStacked ? height - barHeight - serviceHeight : height;
  // In a step that scales a service, a picture that grows must not push the buttons away.
  const keepsService = isStacked && hasLesson && !hidesScale;
  const kept = barHeight + (keepsService ? serviceHeight : 0);
  const fileWidth = showsFile ? FILE_WIDTH : 0;
  const sidebar = isStacked ? 0 : fileWidth + sidebarWidth(width).width;
  const zoom = Math.max(1, Math.floor(4 * Math.min((width - sidebar) / USUAL.width, free / USUAL.height)) / 4);
  const [pictureWidth, pictureHeight] = [Math.floor((width - sidebar) / zoom), Math.floor(free / zoom)];
  const { list: wanted, isAsked } = useWantedList();
  const listWidth = pictureWidth - 2 * LIST_MARGIN;
  const listHeight = wanted ? stripHeight(listWidth) + 1 : 0;
  const { layout, hasList } = useMemo(() => {
    if (model === null || model === 'too large' || width === 0) return { layout: null, hasList: isAsked };
    const space = {
      width: pictureWidth,
      height: pictureHeight,
      measure,
      clients: isStacked ? 'below' : 'left',
    } as const;
    const opened = layoutOverview(model, { ...space, inset: listHeight }, subject.refs);
    // Only a list that was asked for may make the picture scroll.
    const hasList = isAsked || listHeight === 0 || (opened !== null && opened.height <= pictureHeight);
    return { layout: hasList ? opened : layoutOverview(model, space, subject.refs), hasList };
  }, [model, width, pictureWidth, pictureHeight, isStacked, listHeight, isAsked, measure, subject.refs]);
  const list = hasList && width > 0 ? wanted : null;
  const listInset = list ? listHeight * zoom : 0;
  const backends = list && (
    <Suspense>
      <NodeBackends list={list} layout={layout} left={LIST_MARGIN} width={listWidth} inset={kept} />
    </Suspense>
  );

  const picture = layout ? (
    <div className="relative" style={{ zoom }}>
      <ShownList value={list}>
        <ClusterDiagram layout={layout} measure={measure} subject={subject} />
      </ShownList>
      {backends}
    </div>
  ) : (
    model !== null &&
    width > 0 && (
      <>
        <div style={{ height: free - listInset }}>
          <Suspense fallback={<div aria-busy="true" />}>
            <ClusterMap />
          </Suspense>
        </div>
        <div style={{ zoom }}>{backends}</div>
      </>
    )
  );
  return (
    <div
      ref={root}
      data-overview
      style={isStacked ? { scrollPaddingBottom: Math.max(kept, CLIENTS_HEIGHT) + 6 } : undefined}
      className={`relative h-full overflow-x-hidden bg-stage [scrollbar-width:none] ${isStacked ? 'overflow-y-auto' : 'flex overflow-y-hidden'} ${keepsService ? 'flex flex-col' : ''}`}
    >
      {!isStacked && showsFile && (
        <div className="flex-none overflow-y-auto py-2 pl-3" style={{ width: fileWidth }}>
          <FileSheet />
        </div>
      )}
      {!isStacked && <Sidebar {...sidebarWidth(width)} height={height} />}
      <div
        className={
          isStacked
            ? 'relative isolate shrink-0 grow'
            : 'relative min-w-0 flex-1 overflow-x-hidden overflow-y-auto [scrollbar-width:none]'
        }
        style={keepsService ? { minHeight: free } : undefined}
      >
        {picture}
        {!isStacked && <ScrollCue />}
      </div>
      {isStacked && width > 0 && (
        <>
          <ScrollCue inset={kept + (layout && layout.height > pictureHeight ? listInset : 0)} />
          <BelowPicture kept={keepsService ? kept : null}>
            <div
              className={`flex gap-1.5 bg-stage px-2 py-0.5 ${barHeight > 0 && !keepsService ? 'sticky bottom-0 z-1' : ''}`}
            >
              <ClientsBar />
              {hasServiceBar && <ServicesBar />}
              <AddMenu placement="top" className="h-auto! min-h-8" />
            </div>
            {!hasServiceBar && (
              <div className={`flex flex-col px-2 ${hasLesson ? 'py-0.5' : 'py-2'}`}>
                <ServicesBelow hasHeader={!hidesFilter} />
              </div>
            )}
            {showsFile && (
              <div className="p-1">
                <FileSheet />
              </div>
            )}
          </BelowPicture>
        </>
      )}
    </div>
  );
}

/** Keeps the first `kept` pixels of its content in sight, however tall the picture above it grows. */
function BelowPicture({ kept, children }: { kept: number | null; children: ReactNode }): JSX.Element {
  const [element, { height }] = useElementSize<HTMLDivElement>();
  return (
    <div
      ref={element}
      className={kept === null ? 'contents' : 'sticky z-1 flex-none bg-stage'}
      style={{ bottom: Math.min(0, (kept ?? 0) - height) }}
    >
      {children}
    </div>
  );
}
