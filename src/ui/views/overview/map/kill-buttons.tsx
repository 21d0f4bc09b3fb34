/** Renders Kill or Start over the map for the hovered node or task, and for the selected one (keyboard, touch). */

import { t } from '@lingui/core/macro';
import { X } from 'lucide-react';
import type { CSSProperties, JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { killContainer, useCanFault } from '../../../actions/quick-actions.ts';
import { Button } from '../../../components/button.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import type { Box } from '../../../state/geometry.ts';
import { machineNamed, splitRef } from '../../../state/rows.ts';
import { useTools } from '../../../state/tools.ts';
import { NodePowerButton } from '../../shared/controls/power-button.tsx';
import { objectBoxOf } from './hit-test.ts';
import { isInSight, type Scene } from './scene.ts';
import { fullTile } from './steady-tile.ts';

const HEIGHT = 24;
/** The least widths of a card that holds its button beside its name, as an icon or with its word. */
const MIN_CARD_WIDTH = { icon: 80, word: 115 } as const;

export function KillButtons({ scene }: { scene: Scene }): JSX.Element[] {
  const refs = useCluster(useShallow(({ selection, hover, picked }) => (picked.length > 1 ? [] : [selection, hover])));
  const view = useTools((state) => state.view);
  const hasTool = useTools((state) => state.tool !== null);
  if (!useCanFault() || hasTool) return [];
  const { setHover } = useCluster.getState();
  return [...new Set(refs)].flatMap((ref) => {
    const box = ref && objectBoxOf(scene, view, ref);
    if (!box || !isInSight(scene, box)) return [];
    const Kill = ref.startsWith('machine:') ? NodeButton : TaskButton;
    return (
      <div key={ref} onPointerEnter={() => setHover(ref)} onPointerLeave={() => setHover(null)}>
        <Kill scene={scene} target={ref} box={box} />
      </div>
    );
  });
}

interface Props {
  scene: Scene;
  target: ObjectRef;
  box: Box;
}

const BUTTON_STYLE: CSSProperties = {
  position: 'absolute',
  height: HEIGHT,
  minHeight: 0,
  minWidth: 0,
  fontSize: 13,
  gap: 4,
};

/** Positions a button against its object's edge, so the pointer reaches it directly but is never already on it. */
function attachedTo({ x, y, w, h }: Box, { width, height }: Scene, preferredSide: 'above' | 'below'): CSSProperties {
  const side = x < width / 2 ? { left: Math.max(0, x) } : { right: Math.max(0, width - x - w) };
  const isBelow = y + h + HEIGHT <= height && (preferredSide === 'below' || y < HEIGHT);
  return { ...BUTTON_STYLE, ...side, top: isBelow ? y + h : Math.max(0, y - HEIGHT), paddingInline: 6 };
}

function NodeButton({ scene, target, box }: Props): JSX.Element | null {
  const { id: name } = splitRef(target);
  const power = useCluster(({ snapshot }) => machineNamed(snapshot, name)?.power);
  if (power === undefined || scene.nodes.find((node) => node.name === name)?.tone === 'laptop') return null;
  // The button sits in the card's corner if it fits there. Otherwise it is attached outside, with its full text.
  const isTooSmall = box.w < MIN_CARD_WIDTH.icon || box.h < HEIGHT;
  const wordsInside = box.w < MIN_CARD_WIDTH.word ? 'none' : 'verb';
  const words = isTooSmall ? 'all' : wordsInside;
  const corner = { top: Math.max(0, box.y - 4), right: Math.max(0, scene.width - box.x - box.w) };
  const inside = { ...BUTTON_STYLE, ...corner, ...(words === 'verb' ? { paddingInline: 6 } : { width: HEIGHT }) };
  const style = words === 'all' ? attachedTo(box, scene, 'above') : inside;
  return <NodePowerButton node={name} isOn={power} words={words} style={style} />;
}

function TaskButton({ scene, target, box }: Props): JSX.Element | null {
  const [tile] = scene.nodes.flatMap(({ tiles }) => tiles.find(({ ref }) => ref === target) ?? []);
  if (!tile) return null;
  const { name, container, canBeKilled } = fullTile(tile);
  if (!canBeKilled || !container) return null;
  const kill = (button: HTMLElement): void => {
    // The button goes with the container, so a keyboard user's focus returns to the outline.
    if (button.matches(':focus-visible'))
      button.closest('[data-stage]')?.querySelector<HTMLElement>('[role="treeitem"][tabindex="0"]')?.focus();
    killContainer(container);
  };
  return (
    <Button
      data-control="faults"
      icon={X}
      style={attachedTo(box, scene, 'below')}
      onClick={(event) => kill(event.currentTarget)}
    >
      {t`Kill ${name}`}
    </Button>
  );
}
