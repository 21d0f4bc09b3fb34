/** The state of the pointer tools (partition and lasso), the network link panel, and the map's zoom. */
import { create } from 'zustand';
import { useCluster } from './cluster-store.ts';
import type { ViewTransform } from './geometry.ts';

/** `scissors` partitions the network; `lasso` selects several objects. */
export type Tool = 'scissors' | 'lasso';

/** The zoom at which the whole map is visible. */
export const NO_ZOOM: ViewTransform = { k: 1, x: 0, y: 0 };

/** The link that the panel shows; with `to` null, all links of `from`. */
export interface LinkChoice {
  from: string;
  to: string | null;
}

export interface ToolState {
  /** Stays active until a stroke is finished or Escape is pressed. */
  tool: Tool | null;
  link: LinkChoice | null;
  view: ViewTransform;
  /** Zooms and pans the map; null while no map is shown. */
  move: { showAll(): void; zoomBy(factor: number): void; moveTo(x: number, y: number): void } | null;
}

export const useTools = create<ToolState>()(() => ({
  tool: null,
  link: null,
  view: NO_ZOOM,
  move: null,
}));

/** Activates a tool or puts it away. Tools work on nodes, so a view without nodes gives way to the Overview. */
export function toggleTool(tool: Tool): void {
  const { tool: active } = useTools.getState();
  const { view, setView } = useCluster.getState();
  if (active !== tool && (view === 'application' || view === 'orchestration')) setView('cluster');
  useTools.setState({ tool: active === tool ? null : tool });
}

export const deactivateTool = (): void => useTools.setState({ tool: null });

/** Shows a link in the link panel. Null closes the panel. */
export const chooseLink = (link: LinkChoice | null): void => useTools.setState({ link });

export const attachMap = (move: ToolState['move']): void => useTools.setState({ move });
export const noteMapView = (view: ViewTransform): void => useTools.setState({ view });
export const detachMap = (): void => useTools.setState({ move: null, view: NO_ZOOM });
