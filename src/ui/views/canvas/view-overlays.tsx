/** Everything that the tools put over the current view. The shell mounts it inside `#stage`. */
import { type JSX, Suspense } from 'react';
import { part } from '../../components/part.tsx';
import { useTools } from '../../state/tools.ts';
import { useWorld } from '../../state/world.ts';
import { useObjectBoxes } from './object-boxes.ts';
import { MAX_ENTRIES } from './tools/cut-strip.tsx';
import { cutsOf } from './tools/cuts.ts';
import { GestureLayer } from './tools/gesture-layer.tsx';
import { NodeTags } from './tools/node-tags.tsx';
import { SelectionBar } from './tools/selection-bar.tsx';
import { useGesture } from './tools/use-gesture.ts';

const LinkPanel = part(() => import('./tools/link-panel.tsx'));

export default function ViewOverlays(): JSX.Element {
  const gesture = useGesture();
  const tool = useTools((state) => gesture?.tool ?? state.tool);
  const link = useTools((state) => state.link);
  const picked = useWorld((state) => state.picked);
  // The other views mark partitions and links themselves.
  const isMap = useTools((state) => state.move !== null);
  const hasCuts = useWorld(({ snapshot }) => (snapshot?.links?.length ?? 0) > 0);
  const hasLink = useWorld(({ snapshot }) => {
    const exists = (name: string | null) =>
      name === null || snapshot?.machines.some((machine) => machine.name === name);
    return link !== null && exists(link.from) && exists(link.to);
  });
  return (
    <>
      {isMap && hasCuts && gesture?.tool !== 'scissors' && <CutTags />}
      {tool ? <GestureLayer tool={tool} gesture={gesture} /> : picked.length > 1 && <SelectionBar picked={picked} />}
      <Suspense fallback={null}>{link && hasLink && <LinkPanel link={link} />}</Suspense>
    </>
  );
}

function CutTags(): JSX.Element {
  const { letters, odd } = useWorld(({ snapshot }) => cutsOf(snapshot));
  const numbers = odd
    .slice(0, MAX_ENTRIES)
    .flatMap(({ number, from, to }) => [from, to].map((end) => [end, String(number)] as const));
  return <NodeTags boxes={useObjectBoxes()} tags={letters.size > 0 ? [...letters] : numbers} />;
}
