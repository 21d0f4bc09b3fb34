/// <reference path="./node-guest.d.ts" />
import clients from '#node-clients';
import type { MachinePool } from './machine/machine-pool.ts';
import { nodeRuntime } from './node-runtime.on-demand.ts';

/** The clients are imported here, outside the runtime's script, so that the page learns of a download that fails. */
export const machines = (): MachinePool => nodeRuntime().machines(clients);
