/** The ring of managers, with the network links between them and the messages on those links. */

import { t } from '@lingui/core/macro';
import { type JSX, useMemo } from 'react';
import type { Micros } from '../../../protocol/events.ts';
import { linkBetween } from '../../actions/link-effects.ts';
import { useIsPhone } from '../../state/breakpoints.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useFiltered } from '../../state/filter.ts';
import type { Point } from '../../state/geometry.ts';
import { chooseLink } from '../../state/tools.ts';
import type { Manager } from './managers.ts';
import { RingLabels } from './ring-labels.tsx';
import { BUTTON_HEIGHT, layoutHeldRing, layoutRing, pointOnLink } from './ring-layout.ts';
import { openMessageNear } from './ring-messages.tsx';
import { RingNode } from './ring-node.tsx';

interface Props {
  managers: readonly Manager[];
  now: Micros;
  width: number;
  height: number;
}

/** With more managers than this, the links would form a solid mesh. */
const MAX_LINKED = 9;

export function Ring({ managers, now, width, height }: Props): JSX.Element {
  const isPhone = useIsPhone();
  const isHeld = useCluster(({ snapshot }) => Boolean(snapshot?.raftHold));
  const matching = new Set(useFiltered((snapshot) => snapshot?.machines)?.map(({ name }) => name));
  const names = managers.map(({ name }) => name).join(' ');
  const { layout, centers } = useMemo(() => {
    const list = names.split(' ');
    const layout = (isHeld ? layoutHeldRing : layoutRing)(
      list.length,
      width,
      height,
      BUTTON_HEIGHT[isPhone ? 'phone' : 'desktop'],
    );
    return { layout, centers: new Map(list.map((name, index) => [name, layout.positions[index]!.center])) };
  }, [names, width, height, isPhone, isHeld]);
  const ends = centers.size > MAX_LINKED ? [] : [...centers];
  return (
    <div className="relative isolate" style={{ width: layout.width, height: layout.height }}>
      <svg aria-hidden="true" className="absolute inset-0 size-full">
        {ends.flatMap((a, index) =>
          ends.slice(index + 1).map((b) => <Link key={`${a[0]} ${b[0]}`} a={a} b={b} radius={layout.radius} />),
        )}
      </svg>
      {managers.map((manager, index) => (
        <RingNode
          key={manager.name}
          manager={manager}
          position={layout.positions[index]!}
          radius={layout.radius}
          hasButtonLabel={layout.hasButtonLabels}
          isDimmed={!matching.has(manager.name)}
        />
      ))}
      <RingLabels managers={managers} layout={layout} centers={centers} now={now} />
    </div>
  );
}

type LinkEnd = readonly [name: string, center: Point];

/** A click opens the link's settings. The keyboard reaches them through a manager's context menu. */
function Link({ a: [from, start], b: [to, end], radius }: { a: LinkEnd; b: LinkEnd; radius: number }): JSX.Element {
  const state = useCluster(({ snapshot }) => {
    const links = snapshot?.links ?? [];
    const directions = [linkBetween(links, from, to), linkBetween(links, to, from)].filter((link) => link !== null);
    if (directions.some(({ cut }) => cut)) return 'cut';
    return directions.some(({ clogged, loss, delayMs }) => clogged || loss > 0 || delayMs >= 1)
      ? 'degraded'
      : 'healthy';
  });
  const isHeld = useCluster(({ snapshot }) => Boolean(snapshot?.raftHold));
  const at = (share: number): Point => pointOnLink(start, end, radius + 3, share);
  const line = { x1: at(0).x, y1: at(0).y, x2: at(1).x, y2: at(1).y };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the context menu offers the same by keyboard.
    <g
      data-link={`${from} ${to}`}
      data-state={state}
      data-hint={
        isHeld ? t`Link between ${from} and ${to}` : t`Link between ${from} and ${to}. Click to cut it or slow it down.`
      }
      className={isHeld ? undefined : 'group cursor-pointer'}
      onClick={({ clientX: x, clientY: y }) => isHeld || openMessageNear({ x, y }) || chooseLink({ from, to })}
    >
      <line {...line} stroke="transparent" strokeWidth={24} />
      <line
        {...line}
        strokeWidth={1.5}
        strokeDasharray={state === 'cut' ? '6 6' : state === 'degraded' ? '2 4' : undefined}
        className={`group-hover:stroke-t1 ${state === 'healthy' ? 'stroke-line2/50' : 'stroke-danger'}`}
      />
    </g>
  );
}
