import { networkColour } from '../../../look/network-colour.ts';
import { useCluster } from '../../../state/cluster-store.ts';

/** Returns a function that gives a network, by name, the colour it has in the other views. */
export function useNetworkColour(): (name: string) => string {
  const theme = useCluster((state) => state.theme);
  const networks = useCluster((state) => state.snapshot?.networks);
  return (name) => {
    const position = networks?.filter(({ ingress }) => !ingress).findIndex((network) => network.name === name) ?? -1;
    return networkColour(position < 0 ? 'ingress' : position, theme);
  };
}
