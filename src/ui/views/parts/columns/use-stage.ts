/**
 * Divides the stage (the part of the page that a view fills) into the sidebar and the diagram, called `picture` here.
 * All views with node columns use it, so the nodes stay in place when the view changes. Sizes are in CSS pixels.
 * A narrow stage is stacked: the picture, then the Clients bar, then the services. A wide one has a sidebar.
 */
import type { RefObject } from 'react';
import { useHasLesson } from '../../../state/activity/activity.ts';
import { useIsPhone } from '../../../state/breakpoints.ts';
import { useDrawings } from '../../../state/drawings.ts';
import { useHiddenParts } from '../../../state/hidden-parts.ts';
import { useIsProjected } from '../../../state/layers.ts';
import { type Size, useElementSize } from '../../shared/element-size.ts';
import { CLIENTS_HEIGHT } from '../sizes.ts';
import { sidebarWidth } from './sidebar-width.ts';

export interface StageSplit extends Size {
  /** The sidebar's content is below the picture instead of beside it. */
  isStacked: boolean;
  /** The sidebar's width. It includes `fileWidth`, the width of the stack file's panel. */
  sidebar: number;
  fileWidth: number;
  /** The picture's height on screen: the stage's, less what is reserved under a stacked picture. */
  visibleHeight: number;
  /** The picture is laid out at this size, and then magnified by `zoom`. */
  picture: Size;
  zoom: number;
  /** The height of the Clients bar under a stacked picture. */
  barHeight: number;
  /** The part of that reserve which stays in sight even if the picture grows: the bar, and perhaps a service. */
  stickyHeight: number;
  /** The first service stays visible there, so that its scale buttons can be reached. */
  keepsService: boolean;
}

/** Below this width the sidebar moves under the picture. */
const STACKED_BELOW = 720;
/** A small cluster keeps its sidebar down to these widths: outside lessons, and in a lesson with a low window. */
const SMALL_CLUSTER = { nodes: 5, stackedBelow: 700, lowStackedBelow: 590 } as const;
/** Below this height, the Clients bar gives its space to the picture. */
const LOW_BELOW = 300;
/** A picture that is larger in both directions is magnified, in steps of a quarter. */
const UNZOOMED_SIZE = { width: 1200, height: 420 } as const;
/** A lesson also keeps the first service in sight under a stacked picture. */
const SERVICE_HEIGHT = { phone: 58, desktop: 38 } as const;
const FILE_WIDTH = 172;
/** The margin that a folded sidebar leaves, so that the picture begins under the caption. */
export const FOLDED_WIDTH = 12;

/**
 * Returns a ref for the view's root, and its division for a picture of `nodeCount` nodes. `isBare`: it gets it all.
 * `isFolded`: it gets the sidebar's width.
 */
export function useStage(
  nodeCount: number,
  isBare = false,
  isFolded = false,
): [RefObject<HTMLDivElement | null>, StageSplit] {
  // The border box includes the scrollbar, so a scrollbar that appears does not change the layout.
  const [root, { width, height: rounded }] = useElementSize<HTMLDivElement>('border');
  // Sizes are rounded; one pixel less keeps a fraction from causing a scrollbar.
  const height = rounded - 1;
  const isPhone = useIsPhone();
  const hasLesson = useHasLesson();
  const hidesScaleButtons = useHiddenParts(({ hidden }) => hidden.includes('scale'));
  const showsStackFile = useDrawings(({ file }) => file !== undefined);
  const isLow = height < LOW_BELOW;
  const isProjected = useIsProjected();
  // Chooses the width below which the stage is stacked.
  const hasFewNodes = nodeCount <= SMALL_CLUSTER.nodes;
  const usualBreakpoint =
    hasFewNodes && !isPhone && !hasLesson && !isProjected ? SMALL_CLUSTER.stackedBelow : STACKED_BELOW;
  const isLowLesson = isLow && hasFewNodes && hasLesson && !isPhone && !showsStackFile;
  const isStacked = isBare || width < (isLowLesson ? SMALL_CLUSTER.lowStackedBelow : usualBreakpoint);
  // A low picture reserves no height for the bar, unless a lesson points at the bar.
  const barHeight = isStacked && !isBare && (hasLesson || !isLow) ? CLIENTS_HEIGHT : 0;
  const serviceHeight = hasLesson && !isBare ? SERVICE_HEIGHT[isPhone ? 'phone' : 'desktop'] : 0;
  const visibleHeight = isStacked ? height - barHeight - serviceHeight : height;
  // In a step that scales a service, a picture that grows must not push the buttons away.
  const keepsService = isStacked && !isBare && hasLesson && !hidesScaleButtons;
  const stickyHeight = barHeight + (keepsService ? serviceHeight : 0);
  const fileWidth = showsStackFile ? FILE_WIDTH : 0;
  const sidebar = isStacked ? 0 : fileWidth + (isFolded ? FOLDED_WIDTH : sidebarWidth(width).width);
  const largestZoom = Math.min((width - sidebar) / UNZOOMED_SIZE.width, visibleHeight / UNZOOMED_SIZE.height);
  const zoom = Math.max(1, Math.floor(4 * largestZoom) / 4);
  const picture = { width: Math.floor((width - sidebar) / zoom), height: Math.floor(visibleHeight / zoom) };
  return [
    root,
    {
      width,
      height,
      isStacked,
      sidebar,
      fileWidth,
      visibleHeight,
      picture,
      zoom,
      barHeight,
      stickyHeight,
      keepsService,
    },
  ];
}
