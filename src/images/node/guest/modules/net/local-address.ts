import { call } from '../../core/host.ts';

/** Returns the container's address that a peer has reached. The nearest one is on the peer's network. */
export function addressFacing(remoteAddress: string): string {
  const own = call('interfaces').map(({ address }) => address.split('/')[0]!);
  const peer = remoteAddress.replace('::ffff:', '');
  const shared = (address: string): number => [...address].findIndex((digit, index) => digit !== peer[index]) >>> 0;
  const nearest = ['127.0.0.1', ...own].reduce((best, one) => (shared(one) >= shared(best) ? one : best));
  return remoteAddress.slice(0, -peer.length) + nearest;
}
