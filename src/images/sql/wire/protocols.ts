import type { Dialect } from '../data.ts';
import type { Protocol } from './backend.ts';
import { mysql } from './mysql.ts';
import { greeting } from './mysql-login.ts';
import { int } from './mysql-packets.ts';
import { postgres } from './postgres.ts';

export const PROTOCOLS: Readonly<Record<Dialect, Protocol>> = { postgres, mysql };

const GREETING = greeting({ id: 1, settings: { version: '8.4' }, isMariaDb: false }, '0'.repeat(20), 0);

/** MySQL's clients say nothing until they are greeted, so a stand-in needs this to learn what they want. */
export const STAND_IN_GREETING = int(GREETING.length, 4) + GREETING;
