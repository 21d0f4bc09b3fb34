import * as code from './engine.ts';

/** A page downloads SQL when a server gets its first statement. */
export const sqlEngine = (): typeof code => code;
