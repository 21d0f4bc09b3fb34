import { networkColour } from '../../look/network-colour.ts';
import { useWorld } from '../../state/cluster-store.ts';

/** Returns a function that gives a network, by name, the colour it has in the other views. */
export function useNetworkColour(): (name: string) => string {
  const theme = useWorld((state) => state.theme);
  const networks = useWorld((state) => state.snapshot?.networks);
  return (name) => {
    const position = networks?.filter(({ ingress }) => !ingress).findIndex((network) => network.name === name) ?? -1;
    return networkColour(position < 0 ? 'ingress' : position, theme);
  };
}
