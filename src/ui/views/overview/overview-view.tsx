/**
 * The Overview: a sidebar, and a diagram ("picture") with one card per node, or a zoomable map for a large cluster. On
 * a narrow stage (the view's area), the sidebar's content is stacked below the diagram. A projector has
 * no sidebar: its services are above the stage (`sidebar/service-chips.tsx`). Beside the workspace, it folds away.
 */

import { type JSX, type ReactNode, Suspense, useMemo } from 'react';
import { lazyWithRetry } from '../../components/lazy.tsx';
import { useHasLesson } from '../../state/activity/activity.ts';
import { useDrawings } from '../../state/drawings.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { useIsProjected, useLayer } from '../../state/layers.ts';
import { useCanFoldSidebar, useSidebar } from '../../state/sidebar.ts';
import { sidebarWidth } from '../parts/columns/sidebar-width.ts';
import { FOLDED_WIDTH, useStage } from '../parts/columns/use-stage.ts';
import { CLIENTS_HEIGHT } from '../parts/sizes.ts';
import { stripHeight } from '../shared/backends/strip-size.ts';
import { useElementSize } from '../shared/element-size.ts';
import { useMeasure } from '../shared/measure.ts';
import { ScrollCue } from '../shared/scroll-cue.tsx';
import { ClusterDiagram } from './cluster-diagram.tsx';
import { layoutOverview } from './layout/layout.ts';
import { besideWorkspace } from './model/focused.ts';
import { useOverviewModel } from './model/use-model.ts';
import { ShownList, useWantedList } from './networks/open-backends.ts';
import { ClientsBar } from './sidebar/clients-card.tsx';
import { FileSheet } from './sidebar/file-sheet.tsx';
import { AddMenu, ServicesBelow } from './sidebar/services-card.tsx';
import { Sidebar } from './sidebar/sidebar.tsx';
import { CORNER_WIDTH, SidebarToggle } from './sidebar/sidebar-toggle.tsx';
import { useSubject } from './use-subject.ts';

const ClusterMap = lazyWithRetry(() => import('./map/cluster-map.tsx'));
const NodeBackends = lazyWithRetry(() => import('./networks/node-backends.tsx'));

/** The list of backends keeps clear of the client line. */
const LIST_MARGIN = 14;

export function Overview(): JSX.Element {
  const model = useOverviewModel();
  const subject = useSubject(model);
  const measure = useMeasure();
  const hasLesson = useHasLesson();
  const hidesFilter = useHiddenParts(({ hidden }) => hidden.includes('filter'));
  const showsFile = useDrawings(({ file }) => file !== undefined);
  const isProjected = useIsProjected();
  const [hasServices, hasClients] = [useLayer('services'), useLayer('clients')];
  const nodeCount = model === 'too large' ? Number.POSITIVE_INFINITY : (model?.nodes.length ?? 0);
  const canFold = useCanFoldSidebar();
  const isFolded = useSidebar(({ isUnfolded }) => canFold && !isUnfolded);
  const [root, stage] = useStage(nodeCount, isProjected, isFolded);
  const { width, height, isStacked, barHeight, visibleHeight, keepsService, stickyHeight, fileWidth, zoom } = stage;
  const { width: pictureWidth, height: pictureHeight } = stage.picture;
  const { list: wantedList, isAsked } = useWantedList();
  const listWidth = pictureWidth - 2 * LIST_MARGIN;
  const listHeight = wantedList ? stripHeight(listWidth) + 1 : 0;
  const { layout, hasList } = useMemo(() => {
    if (model === null || model === 'too large' || width === 0) return { layout: null, hasList: isAsked };
    const space = {
      width: pictureWidth,
      height: pictureHeight,
      measure,
      clients: isStacked ? 'below' : 'left',
      ...(canFold && { cornerWidth: CORNER_WIDTH }),
    } as const;
    const shown = isFolded ? besideWorkspace(model) : model;
    const layoutWithList = layoutOverview(shown, { ...space, inset: listHeight }, subject.refs);
    // Only a list that was asked for may make the picture scroll.
    const hasList = isAsked || listHeight === 0 || (layoutWithList !== null && layoutWithList.height <= pictureHeight);
    return { layout: hasList ? layoutWithList : layoutOverview(shown, space, subject.refs), hasList };
  }, [
    model,
    width,
    pictureWidth,
    pictureHeight,
    isStacked,
    canFold,
    isFolded,
    listHeight,
    isAsked,
    measure,
    subject.refs,
  ]);
  const list = hasList && width > 0 ? wantedList : null;
  const listInset = list ? listHeight * zoom : 0;
  const backends = list && (
    <Suspense>
      <NodeBackends list={list} layout={layout} left={LIST_MARGIN} width={listWidth} inset={stickyHeight} />
    </Suspense>
  );

  // Without a layout, the cluster is too large for cards, and the map is shown.
  const picture = layout ? (
    <div className="relative" style={{ zoom }}>
      <ShownList value={list}>
        <ClusterDiagram layout={layout} measure={measure} subject={subject} />
      </ShownList>
      {backends}
      {isProjected && !list && layout.model.layers.includes('clients') && (
        <div className="absolute right-4.5 bottom-1 left-1 z-2 flex">
          <ClientsBar isThin={!layout.model.hasVisitors} />
        </div>
      )}
    </div>
  ) : (
    model !== null &&
    width > 0 && (
      <>
        <div style={{ height: visibleHeight - listInset }}>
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
      data-follows-request={layout?.model.following && true}
      style={isStacked ? { scrollPaddingBottom: Math.max(stickyHeight, CLIENTS_HEIGHT) + 6 } : undefined}
      className={`relative h-full overflow-x-hidden bg-stage [scrollbar-width:none] ${isStacked ? 'overflow-y-auto' : 'flex overflow-y-hidden'} ${keepsService ? 'flex flex-col' : ''}`}
    >
      {!isStacked && showsFile && (
        <div className="flex-none overflow-y-auto py-2 pl-3" style={{ width: fileWidth }}>
          <FileSheet />
        </div>
      )}
      {!isStacked && canFold && <SidebarToggle isFolded={isFolded} />}
      {!isStacked && isFolded && <div className="flex-none" style={{ width: FOLDED_WIDTH }} />}
      {!isStacked && !isFolded && <Sidebar {...sidebarWidth(width)} height={height} />}
      <div
        className={
          isStacked
            ? 'relative isolate shrink-0 grow'
            : 'relative min-w-0 flex-1 overflow-x-hidden overflow-y-auto [scrollbar-width:none]'
        }
        style={keepsService ? { minHeight: visibleHeight } : undefined}
      >
        {picture}
        {!isStacked && <ScrollCue />}
      </div>
      {isStacked && !isProjected && width > 0 && (
        <>
          <ScrollCue inset={stickyHeight + (layout && layout.height > pictureHeight ? listInset : 0)} />
          <BelowPicture kept={keepsService ? stickyHeight : null}>
            <div
              className={`flex justify-end ${hasClients ? '' : 'min-h-12.5'} gap-1.5 bg-stage px-2 py-0.5 ${layout?.isSideways ? 'flex-row-reverse' : ''} ${barHeight > 0 && !keepsService ? 'sticky bottom-0 z-1' : ''}`}
            >
              {hasClients && <ClientsBar />}
              <AddMenu keeps="icon" placement="top" className="h-auto! min-h-8" />
            </div>
            {hasServices && (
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
function BelowPicture({ kept: stickyHeight, children }: { kept: number | null; children: ReactNode }): JSX.Element {
  const [element, { height }] = useElementSize<HTMLDivElement>();
  return (
    <div
      ref={element}
      className={stickyHeight === null ? 'contents' : 'sticky z-1 flex-none bg-stage'}
      style={{ bottom: Math.min(0, (stickyHeight ?? 0) - height) }}
    >
      {children}
    </div>
  );
}
