/** All that only a running program needs: QuickJS and the guest. */
/// <reference path="./node-guest.d.ts" />
import guest from '#node-guest';
import type { ClientScripts } from './bridge.ts';
import { digestOf } from './machine/instrument.ts';
import { MachinePool } from './machine/machine-pool.ts';
import { everyTranspilation } from './machine/transpile.ts';

let pool: MachinePool | undefined;

export const machines = (clients: ClientScripts): MachinePool => (pool ??= new MachinePool({ ...guest, clients }));

/** Returns the values that `CodeLine.digest` has in a program that runs this file, or what is compiled from it. */
export const digestsOf = (name: string, text: string): number[] =>
  [...new Set(/\.[cm]?ts$/.test(name) ? everyTranspilation(text.replace(/^\ufeff/, '')) : [text])].map(digestOf);
