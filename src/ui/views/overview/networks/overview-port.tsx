/** Renders a published port in the Overview. A click on a routing mesh port toggles its list of backends. */
import { t } from '@lingui/core/macro';
import { type JSX, useContext } from 'react';
import { useCluster } from '../../../state/cluster-store.ts';
import type { PlacedPort } from '../../parts/wiring/port-boxes.ts';
import { PortLabel } from '../../parts/wiring/ports.tsx';
import type { Card } from '../layout/layout.ts';
import { ShownList, togglePort, useListPort } from './open-backends.ts';

export function OverviewPort({ card, port }: { card: Card; port: PlacedPort }): JSX.Element {
  const { name, power, hostPorts } = card.node;
  const ports = port.numbers.join(', ');
  const list = useContext(ShownList);
  const hasIngress = useCluster(({ snapshot }) => snapshot?.network?.overlays.some((one) => one.ingress));
  const action = {
    hint: t`Show the backends`,
    'aria-label': t`Backends of port ${ports} on ${name}`,
    'aria-expanded': useListPort(list, card) === port,
    onClick: () => togglePort(name, port.numbers.find((number) => !hostPorts.includes(number))!, list),
  };
  return (
    <PortLabel card={card} port={port} action={port.mode === 'ingress' && hasIngress && power ? action : undefined} />
  );
}
