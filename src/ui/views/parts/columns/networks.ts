/** Lists the overlay networks that a cluster diagram draws, with the ingress network last. */
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { shortNames } from '../../shared/short-names.ts';

export interface NetworkModel {
  id: string;
  name: string;
  /** The name without its stack's prefix. */
  label: string;
  isEncrypted?: true;
  /** Its index among the networks other than ingress, which selects its colour. */
  position: number | 'ingress';
}

export function networksOf({ networks = [], network, machines }: Snapshot): NetworkModel[] {
  // `networks` is the managers' list. The nodes' own overlays remain when no manager runs.
  const known = new Map<string, { name: string; ingress: boolean; isOverlay: boolean }>();
  for (const { id, name, ingress, driver } of networks)
    known.set(id, { name, ingress, isOverlay: driver === 'overlay' });
  for (const { network: id, name, ingress } of network?.overlays ?? [])
    known.set(id, { name, ingress, isOverlay: true });
  const all = [...known].map(([id, info]) => ({ id, ...info }));
  const stacks = new Map(networks.map(({ id, stack }) => [id, stack]));
  const drawn = all.filter(({ ingress, isOverlay }) => ingress || isOverlay);
  // Without a manager, a network's stack is inferred from the containers' names. Otherwise its label would regain the
  // stack's prefix, and the longer label would move the nodes.
  const stackByName = (name: string): string | null => {
    const [stack] = name.split('_');
    const isInStack = machines.some(({ containers }) => containers.some((one) => one.name.startsWith(`${stack}_`)));
    return isInStack ? stack! : null;
  };
  const labels = shortNames(
    drawn.map(({ id, name }) => ({ id, name, stack: stacks.has(id) ? (stacks.get(id) ?? null) : stackByName(name) })),
  );
  const isEncrypted = (id: string): boolean =>
    networks.some((one) => one.id === id && one.encrypted) ||
    (network?.overlays ?? []).some((one) => one.network === id && one.encrypted);
  const describe = (id: string, name: string): Omit<NetworkModel, 'position'> => ({
    id,
    name,
    label: labels.get(id) ?? name,
    ...(isEncrypted(id) && { isEncrypted: true }),
  });
  return [
    ...all
      .filter(({ ingress }) => !ingress)
      .flatMap(({ id, name, isOverlay }, position) => (isOverlay ? [{ ...describe(id, name), position }] : [])),
    ...all
      .filter(({ ingress }) => ingress)
      .map(({ id, name }) => ({ ...describe(id, name), position: 'ingress' as const })),
  ];
}
