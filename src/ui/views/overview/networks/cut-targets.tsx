/**
 * Renders invisible click targets on the cables and between the node cards, which open a menu of network faults.
 * Keyboard users have the same faults in a node's menu and in the search.
 */
import { t } from '@lingui/core/macro';
import { type JSX, type MouseEvent, memo, useState } from 'react';
import { runEffects } from '../../../actions/effects.ts';
import { partitionEffects } from '../../../actions/link-effects.ts';
import { FixedAnchor } from '../../../components/fixed-anchor.tsx';
import { AnchoredMenu, type MenuItem } from '../../../components/menu.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import type { Point } from '../../../state/geometry.ts';
import { useHiddenParts } from '../../../state/hidden-parts.ts';
import { boxStyle } from '../../shared/geometry.ts';
import { restoreLinks } from '../../shared/tools/cut-strip.tsx';
import { namesText, partitionsAfter } from '../../shared/tools/partitions.ts';
import { cablesOf, type Gap, gapsOf } from '../layout/cut-boxes.ts';
import type { Layout } from '../layout/layout.ts';
import './cut-targets.css';

export const CutTargets = memo(function CutTargets({ layout }: { layout: Layout }): JSX.Element {
  const [menu, setMenu] = useState<{ at: Point; items: MenuItem[] } | null>(null);
  const isHidden = useHiddenParts(({ hidden }) => hidden.includes('faults'));
  const menuHandlers = (open: (at: Point) => void) => {
    const onClick = (event: MouseEvent): void => {
      event.preventDefault();
      open({ x: event.clientX, y: event.clientY });
    };
    return { onClick, onContextMenu: onClick };
  };
  return (
    <div aria-hidden="true" data-action hidden={isHidden}>
      {[...layout.cards].flatMap(([node, card]) =>
        cablesOf(layout, card).map(({ layer, box }) => (
          <div
            key={`${node} ${layer} ${box.x} ${box.y}`}
            data-cable={node}
            data-layer={layer}
            data-hint={t`The network cable of ${node}. Click to disconnect or reconnect it.`}
            className="overview-cut"
            style={boxStyle(box)}
            {...menuHandlers(({ x, y }) => useCluster.getState().openCableMenu(node, x, y))}
          />
        )),
      )}
      {gapsOf(layout).map((gap) => (
        <div
          key={gap.side.at(-1)}
          data-gap-after={gap.side.at(-1)}
          data-cut={gap.isCut || undefined}
          data-hint={
            gap.isCut ? t`A network partition. Click to restore the links.` : t`Click to partition the network here.`
          }
          className="overview-cut"
          style={boxStyle(gap.box)}
          {...menuHandlers((at) => setMenu({ at, items: itemsOf(gap) }))}
        />
      ))}
      {menu && (
        <FixedAnchor box={menu.at}>
          {(anchor) => (
            <AnchoredMenu anchor={anchor} label={t`Network faults`} sections={[menu]} onClose={() => setMenu(null)} />
          )}
        </FixedAnchor>
      )}
    </div>
  );
});

function itemsOf({ side, isCut }: Gap): MenuItem[] {
  const { snapshot } = useCluster.getState();
  if (isCut || !snapshot) return [{ label: t`Restore all links`, onAction: restoreLinks }];
  const description = partitionsAfter(snapshot, side).map(({ letter, machines, verdict }) => (
    <span key={letter} className="block">
      <b>{namesText(machines)}</b> · {verdict}
    </span>
  ));
  return [
    { label: t`Partition the network here`, description, onAction: () => runEffects(partitionEffects(snapshot, side)) },
  ];
}
