import type { ProgramContext } from '../engine/runtime/program.ts';
import { script } from './busybox/script.ts';
import { isGoneFrom, lacksTool } from './catalogue/image-tools.ts';
import { launching } from './launch.ts';
import { database } from './servers/database.ts';
import { MYSQL, POSTGRES } from './servers/database-images.ts';

/** An init script may call any of its database's tools, of which the catalogue lists only the commonest. */
const assumes = (context: ProgramContext, name: string): boolean =>
  !lacksTool(context, name) && !isGoneFrom(context, name);

const initShell = launching(script, { serverFor: () => null, assumes, isServer: () => false }, false);

export const postgres = database(POSTGRES, initShell);
export const mysql = database(MYSQL, initShell);
