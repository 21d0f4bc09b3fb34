/** Everything that the tools put over the current view. The shell mounts it inside `#stage`. */
import { type JSX, Suspense } from 'react';
import { lazyWithRetry } from '../../../components/lazy.tsx';
import { PointerTooltip } from '../../../components/pointer-tooltip.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { useSpotlight } from '../../../state/spotlight.ts';
import { useTools } from '../../../state/tools.ts';
import { markHint } from '../objects/mark-hints.ts';
import { useObjectBoxes } from '../objects/object-boxes.ts';
import { MAX_ENTRIES } from './cut-strip.tsx';
import { cutsOf, MAX_SIDES } from './cuts.ts';
import { GestureLayer } from './gesture-layer.tsx';
import { NodeTags } from './node-tags.tsx';
import { SelectionBar } from './selection-bar.tsx';
import { TaskDragLayer } from './task-drag.tsx';
import { useGesture } from './use-gesture.ts';

const Spotlight = lazyWithRetry(() => import('../goals/spotlight.tsx'));
const LinkPanel = lazyWithRetry(() => import('./link-panel.tsx'));

export default function ViewOverlays(): JSX.Element {
  const drag = useGesture();
  const gesture = drag?.tool ? drag : null;
  const tool = useTools((state) => gesture?.tool ?? state.tool);
  const link = useTools((state) => state.link);
  const picked = useCluster((state) => state.picked);
  // The other views mark partitions and links themselves.
  const isMap = useTools((state) => state.move !== null);
  const hasCuts = useCluster(({ snapshot }) => (snapshot?.links?.length ?? 0) > 0);
  const hasLink = useCluster(({ snapshot }) => {
    const exists = (name: string | null) =>
      name === null || snapshot?.machines.some((machine) => machine.name === name);
    return link !== null && exists(link.from) && exists(link.to);
  });
  const hasSpotlight = useSpotlight(({ names, pointed }) => names.length > 0 || pointed !== null);
  return (
    <>
      <Suspense fallback={null}>{hasSpotlight && <Spotlight />}</Suspense>
      <PointerTooltip find={markHint} />
      {drag?.tool === null && <TaskDragLayer drag={drag} />}
      {isMap && hasCuts && gesture?.tool !== 'scissors' && <CutTags />}
      {tool ? <GestureLayer tool={tool} gesture={gesture} /> : picked.length > 1 && <SelectionBar picked={picked} />}
      <Suspense fallback={null}>{link && hasLink && <LinkPanel link={link} />}</Suspense>
    </>
  );
}

/** Tags the map's nodes with the numbers of their faulty links, or with letters if there are many partitions. */
function CutTags(): JSX.Element {
  const { partitions, letters, faultyLinks } = useCluster(({ snapshot }) => cutsOf(snapshot));
  const numbers = faultyLinks
    .slice(0, MAX_ENTRIES)
    .flatMap(({ number, from, to }) => [from, to].map((end) => [end, String(number)] as const));
  const sides = partitions.length > MAX_SIDES ? [...letters] : [];
  return <NodeTags boxes={useObjectBoxes()} tags={letters.size > 0 ? sides : numbers} />;
}
