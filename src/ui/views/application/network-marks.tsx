/**
 * Draws networks as small coloured shapes ("marks") on their members' boxes, where areas do not fit. Pointing at a
 * network, or selecting it, highlights those boxes.
 */
import type { JSX } from 'react';
import type { ObjectRef } from '../../../protocol/events.ts';
import { networkColour } from '../../look/network-colour.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { MARK_PITCH } from './layout/metrics.ts';
import type { NetworkInfo } from './workloads.ts';

/** Circle, square, triangle, diamond and cross. With the four colours, they tell 20 networks apart. */
const shapes = [
  'M0 0m-5 0a5 5 0 1 0 10 0a5 5 0 1 0 -10 0',
  'M-4.5 -4.5h9v9h-9z',
  'M0 -5.5L5.5 5h-11z',
  'M0 -6L6 0L0 6L-6 0z',
  'M-2 -5.5h4v3.5h3.5v4h-3.5v3.5h-4v-3.5h-3.5v-4h3.5z',
];

export function NetworkMark({ network: { position } }: { network: NetworkInfo }): JSX.Element {
  const colour = useCluster(({ theme }) => networkColour(position, theme));
  return (
    <svg aria-hidden="true" width={MARK_PITCH} height={MARK_PITCH} viewBox="-7 -7 14 14" className="flex-none">
      <path d={shapes[position % shapes.length]} fill={colour} />
    </svg>
  );
}

/** `owner` is the object of the box, which the pointer is on again when it leaves a mark. */
export function NetworkMarks({ networks, owner }: { networks: readonly NetworkInfo[]; owner: ObjectRef }): JSX.Element {
  const { setHover } = useCluster.getState();
  return (
    <span className="flex flex-none self-stretch">
      {networks.map((network) => (
        <span
          key={network.id}
          onPointerEnter={() => setHover(`network:${network.id}`)}
          onPointerLeave={() => setHover(owner)}
          data-mark={network.name}
          className="flex items-center"
        >
          <NetworkMark network={network} />
        </span>
      ))}
    </span>
  );
}

export type Highlight = { readonly kind: 'member'; readonly colour: string } | { readonly kind: 'other' };

/** Says how a box on these networks relates to the one that is pointed at or selected. Null if there is none. */
export function useHighlight(networks: readonly NetworkInfo[] | null): Highlight | null {
  const theme = useCluster((state) => state.theme);
  const ref = useCluster(({ hover, selection }) => [hover, selection].find((one) => one?.startsWith('network:')));
  if (!networks || !ref) return null;
  const network = networks.find(({ id }) => ref === `network:${id}`);
  return network ? { kind: 'member', colour: networkColour(network.position, theme) } : { kind: 'other' };
}
