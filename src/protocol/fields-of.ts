/** Reads an object that may be anything else. The first picture needs this, so it is apart from `untrusted.ts`. */
import { isRecord } from './is-record.ts';

/** An untrusted object. Its keys are only read by name. */
export type Fields = Readonly<Record<string, unknown>>;

const noFields: Fields = Object.freeze({});

/** Returns the value if it is an object, and an empty object otherwise. */
export const fieldsOf = (value: unknown): Fields => (isRecord(value) ? value : noFields);
