/** Parses request bodies and query parameters. */
import { parseBool } from '../../lib/go-template/go-strconv.ts';
import type { ApiRequest } from '../../protocol/api.ts';

/** Returns the body if it is an object, and an empty object otherwise. */
export function bodyOf<T extends object>(request: ApiRequest): Partial<T> {
  const { body } = request;
  return typeof body === 'object' && body !== null && !Array.isArray(body) ? (body as Partial<T>) : {};
}

/** Parses an unsigned integer, such as a version. Returns null if it is invalid. */
export function parseUint(text: string | undefined): number | null {
  return text !== undefined && /^\d+$/.test(text) ? Number(text) : null;
}

/** Returns Docker's error for an invalid version. `strconv.ParseUint` */
export function badVersion(kind: string, text: string | undefined): string {
  const given = text ?? '';
  return `invalid ${kind} version '${given}': strconv.ParseUint: parsing ${JSON.stringify(given)}: invalid syntax`;
}

/** Returns the error of `strconv.ParseBool` if the parameter is set and invalid, or null. */
export function validateBool(text: string | undefined): string | null {
  const read = text ? parseBool(text) : null;
  return read && !read.ok ? read.message : null;
}
