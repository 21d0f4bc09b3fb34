/** Why an allocation has to wait: SwarmKit's error text, and a code for the page. */
import type { EventPayloads } from '../../../protocol/event-payloads.ts';
import type { AllocationFailure } from '../../../protocol/reasons.ts';
import type { StoreReader } from '../../store/store.ts';

export type Blocked = EventPayloads['allocator.waiting'];

export const blocked = (why: string, reasonCode: AllocationFailure): Blocked => ({ why, reasonCode });

export function subnetFull(why: string, reader: StoreReader, networkId: string): Blocked {
  const network = reader.get('network', networkId);
  const subnet = network?.allocated?.configs.map((config) => config.subnet).join(', ') ?? '';
  return blocked(why, { code: 'subnet-full', network: network?.spec.annotations.name ?? networkId, subnet });
}

export function networkPending(why: string, reader: StoreReader, networkId: string): Blocked {
  const network = reader.get('network', networkId)?.spec.annotations.name;
  return blocked(why, network === undefined ? { code: 'network-removed' } : { code: 'network-pending', network });
}
