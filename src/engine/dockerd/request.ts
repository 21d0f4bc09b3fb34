/** Parses query parameters. */
import { parseBool } from '../../lib/go-template/go-strconv.ts';
import { invalidParameter } from './errors.ts';
import type { Call } from './state.ts';

/** Parses an unsigned integer, such as a version. Returns null if it is invalid. */
export function parseUint(text: string | undefined): number | null {
  return text !== undefined && /^\d+$/.test(text) ? Number(text) : null;
}

/** Returns the version of the object that an update is based on. `strconv.ParseUint` */
export function versionOf({ request }: Call, kind: string): number {
  const given = request.query?.version ?? '';
  const version = parseUint(given);
  if (version !== null) return version;
  const why = `strconv.ParseUint: parsing ${JSON.stringify(given)}: invalid syntax`;
  throw invalidParameter(`invalid ${kind} version '${given}': ${why}`);
}

/** Returns the error of `strconv.ParseBool` if the parameter is set and invalid, or null. */
export function validateBool(text: string | undefined): string | null {
  const read = text ? parseBool(text) : null;
  return read && !read.ok ? read.message : null;
}

/** Throws if a boolean parameter is set and invalid. */
export function checkBool({ request }: Call, name: string): void {
  const text = request.query?.[name];
  const why = validateBool(text);
  if (why !== null) throw invalidParameter(`invalid value for ${name}: ${text}: ${why}`);
}
