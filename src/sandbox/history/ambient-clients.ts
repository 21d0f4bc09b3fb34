/** Starts the background traffic of a scenario with published ports, which the code calls the ambient clients. */

import { IMPATIENT_TIMEOUT_MS } from '../../protocol/earlier-rules.ts';
import { ambientOrder, CLIENT_TIMEOUT_MS, DEFAULT_CLIENT_RATE, type LoadOrder } from '../../protocol/network-call.ts';
import type { SessionInput } from '../simulation/recording.ts';
import type { World } from '../simulation/world.ts';
import type { TimeTravel } from './time-travel.ts';

/** The timeout decides which step a failed request counts against, so a result keeps the one that it was earned with. */
export const clientTimeoutMs = ({ earlier }: World): number =>
  earlier.includes('impatientClients') ? IMPATIENT_TIMEOUT_MS : CLIENT_TIMEOUT_MS;

/**
 * Starts the traffic as a recorded input, if a service publishes a port. With `visitors` or `web`, it always starts.
 */
export function startAmbientClients(
  { branch: { world, recording } }: TimeTravel,
  { visitors, web }: Pick<LoadOrder, 'visitors' | 'web'> = {},
): void {
  if (!visitors && !web && !world.snapshot().services.some(({ ports }) => ports.length > 0)) return;
  const order = {
    ...ambientOrder(DEFAULT_CLIENT_RATE, clientTimeoutMs(world), visitors || undefined),
    ...(web && { web }),
  };
  recording.apply(world, { kind: 'load-start', order });
}

/** Counts the inputs that are the user's work, leaving out bookkeeping and the traffic that a scenario opens with. */
export function countUserInputs(inputs: readonly SessionInput[]): number {
  const isAutomatic = (input: SessionInput, index: number): boolean =>
    input.kind === 'abandon' ||
    input.kind === 'steer' ||
    input.kind === 'rules' ||
    input.kind === 'report' ||
    input.kind === 'typed' ||
    input.kind === 'note' ||
    (index === 0 && input.kind === 'load-start' && input.order.ambient === true);
  return inputs.filter((input, index) => !isAutomatic(input, index)).length;
}
