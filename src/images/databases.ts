import { script } from './busybox/script.ts';
import { launching } from './launch.ts';
import { database } from './servers/database.ts';
import { MYSQL, POSTGRES } from './servers/database-images.ts';

const initShell = launching(script, { serverFor: () => null, mayContain: () => true, isServer: () => false }, false);

export const postgres = database(POSTGRES, initShell);
export const mysql = database(MYSQL, initShell);
