import * as code from './wire/protocols.ts';

/** A page downloads the wire protocols when a program first connects to a SQL server. */
export const sqlWire = (): typeof code => code;
