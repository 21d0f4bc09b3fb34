/** Measures how tall a projector's terminal may become. It takes its height from the stage, and never covers it. */
import { useCluster } from '../../state/cluster-store.ts';
import { useLayers } from '../../state/layers.ts';

/** In the stage's own pixels. The Overview keeps its nodes' names and two lines of tasks. */
const MIN_STAGE_HEIGHT = { overview: 140, other: 190 } as const;

/** What the wires of a layer add to that. */
const WIRES_HEIGHT = 100;

/** What each further named task of the fullest node adds. Beyond `most` of them, they are squares anyway. */
const TASKS = { included: 2, height: 26, most: 6 } as const;

/**
 * Returns the most that `body`, the element of the terminal's rows, can have, in the window's pixels. With `keepsPicture`,
 * the tasks keep their names, and a layer that is shown keeps its room.
 */
export function heightForTerminal(body: HTMLElement, keepsPicture = false): number {
  const stage = document.getElementById('stage');
  if (!stage) return innerHeight / 3;
  const hasWires = useLayers.getState().shown.some((layer) => ['managers', 'networks', 'clients'].includes(layer));
  const machines = useCluster.getState().snapshot?.machines ?? [];
  const counts = machines.map(({ containers }) => containers.filter(({ state }) => state === 'running').length);
  const tasks = Math.min(TASKS.most, Math.max(TASKS.included, ...counts)) - TASKS.included;
  const wanted = tasks * TASKS.height + (hasWires ? WIRES_HEIGHT : 0);
  const overview = MIN_STAGE_HEIGHT.overview + (keepsPicture ? wanted : 0);
  const least = useCluster.getState().view === 'cluster' ? overview : MIN_STAGE_HEIGHT.other;
  const { height } = stage.getBoundingClientRect();
  return Math.max(innerHeight / 8, body.offsetHeight + height - (least * height) / (stage.offsetHeight || 1));
}
