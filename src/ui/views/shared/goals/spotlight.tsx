/** Makes the objects that a lesson talks about stand out in any view, by fading the rest of the picture. */
import { type JSX, useEffect, useId } from 'react';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import type { Box } from '../../../state/geometry.ts';
import { useHiddenParts } from '../../../state/hidden-parts.ts';
import { namedObject } from '../../../state/named-object.ts';
import { useSpotlight } from '../../../state/spotlight.ts';
import { measureIn, objectElements, useObjectBoxes } from '../objects/object-boxes.ts';

/** `container` stops the page itself from scrolling away from the lesson's text, where browsers support it. */
const SCROLL_WITHIN_VIEW = { block: 'nearest', inline: 'nearest', container: 'nearest' } as const;

export default function Spotlight(): JSX.Element | null {
  const names = useSpotlight((state) => state.names);
  const pointed = useSpotlight((state) => state.pointed);
  const boxes = useObjectBoxes();
  // Renders on every snapshot in the Raft view, where a manager's badge comes and goes without moving any box.
  useCluster(({ view, snapshot }) => view === 'raft' && snapshot);
  const mask = useId();
  // In the other views, it is enough that the boxes change whenever objects come or go.
  const { snapshot, theme } = useCluster.getState();
  const highlighted = new Map<ObjectRef, Box>();
  for (const name of pointed === null ? names : [pointed]) {
    const object = namedObject(snapshot, name, theme);
    if (!object) continue;
    const drawn = [object.ref, ...object.parts].filter((ref) => boxes.has(ref));
    for (const ref of drawn.length === 0 && object.owner ? [object.owner] : drawn) {
      const box = boxes.get(ref);
      if (box) highlighted.set(ref, box);
    }
  }
  // In a picture that scrolls, the first of the objects comes into view.
  const [first] = highlighted.keys();
  useEffect(() => {
    const element = first && objectElements().get(first)?.element;
    // A card such as the list of services scrolls by itself, so the picture has to be scrolled to the card.
    if (element)
      for (const one of [element.closest('#stage section'), element]) one?.scrollIntoView(SCROLL_WITHIN_VIEW);
  }, [first]);
  if (highlighted.size === 0) return null;
  const outlines = [...highlighted].map(([ref, box]) => <Outline key={ref} object={ref} box={box} />);
  return (
    <svg
      aria-hidden="true"
      data-spotlight={[...highlighted.keys()].join(' ')}
      className="pointer-events-none absolute inset-0 size-full"
    >
      <mask id={mask}>
        <rect width="100%" height="100%" fill="white" />
        <g fill="black">{outlines}</g>
      </mask>
      <g mask={`url(#${mask})`}>
        <rect width="100%" height="100%" fill="var(--stage)" opacity={0.3} />
        <g fill="none" stroke="var(--t1)" strokeWidth={5}>
          {outlines}
        </g>
      </g>
    </svg>
  );
}

/** Outlines an object's `data-round` parts (in the Raft view) if it has any, and otherwise its box and its ports. */
function Outline({ object, box }: { object: ObjectRef; box: Box }): JSX.Element {
  const stage = document.getElementById('stage');
  const boxesOf = (selector: string): Box[] =>
    stage ? [...stage.querySelectorAll(selector)].map(measureIn(stage)) : [];
  const ownSelector = `[data-round][data-ref="${CSS.escape(object)}"]`;
  const roundBoxes = boxesOf(`${ownSelector}, ${ownSelector} [data-round]`);
  const hasPorts = useHiddenParts(({ hidden }) => !hidden.includes('network'));
  const ports = !hasPorts ? [] : boxesOf(`[data-ports="${CSS.escape(object.replace(/^machine:/, ''))}"]`);
  return (
    <>
      {roundBoxes.length > 0
        ? roundBoxes.map(({ x, y, w, h }) => (
            <rect key={`${x} ${y}`} x={x - 2} y={y - 2} width={w + 4} height={h + 4} rx={h / 2 + 2} />
          ))
        : [box, ...ports].map(({ x, y, w, h }) => <rect key={`${x} ${y}`} x={x} y={y} width={w} height={h} rx={8} />)}
    </>
  );
}
