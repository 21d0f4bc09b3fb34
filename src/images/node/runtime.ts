/** All that only a running program needs: QuickJS and the guest. */
/// <reference path="./node-guest.d.ts" />
import guest from '#node-guest';
import type { ClientScripts } from './bridge.ts';
import { MachinePool } from './machine/machine-pool.ts';

let pool: MachinePool | undefined;

export const machines = (clients: ClientScripts): MachinePool => (pool ??= new MachinePool({ ...guest, clients }));
