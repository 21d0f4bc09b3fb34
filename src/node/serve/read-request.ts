/**
 * Converts an HTTP request to an Engine API request: version prefix, query and JSON body. The daemon speaks one
 * version. Clients that are too old or too new are rejected here with Docker's message.
 * Source: `moby: daemon/server/middleware/version.go`.
 */

import type { IncomingHttpHeaders } from 'node:http';
import { API_VERSION, compareVersions, MIN_API_VERSION } from '../../docker/docker-version.ts';
import { syntaxError } from '../../docker/go-types/json-syntax.ts';
import { parseJson } from '../../lib/parse-json.ts';
import { decodeTar } from '../../lib/tar-text.ts';
import type { ApiMethod, ApiRequest } from '../../protocol/api.ts';
import { parseTarget } from './request-target.ts';

export type Reading = { ok: true; request: ApiRequest } | { ok: false; status: number; message: string };

const METHODS: readonly ApiMethod[] = ['GET', 'HEAD', 'POST', 'PUT', 'DELETE'];

/** Headers that mean something to the daemon; the others are HTTP's own. */
const PASSED_HEADERS: readonly string[] = ['X-Registry-Auth', 'X-Registry-Config', 'Version'];

export interface RawRequest {
  readonly method?: string | undefined;
  readonly url?: string | undefined;
  readonly headers: IncomingHttpHeaders;
}

/** Converts a request whose body has been read in full. */
export function readRequest({ method, url, headers }: RawRequest, body: Buffer): Reading {
  const apiMethod = METHODS.find((one) => one === method);
  if (!apiMethod) return { ok: false, status: 405, message: `method ${method} is not allowed` };
  const address = parseTarget(url);
  if (!address) return { ok: false, status: 400, message: 'malformed request path' };
  const [path, version] = withoutVersion(address.pathname);
  const versionProblem = version === null ? null : versionError(version);
  if (versionProblem !== null) return { ok: false, status: 400, message: versionProblem };
  const parsed = parseBody(path, headers['content-type'], body);
  if (!parsed.ok) return { ok: false, status: 400, message: parsed.message };
  const query = firstValues(address.searchParams);
  const passed = passedHeaders(headers);
  return {
    ok: true,
    request: {
      method: apiMethod,
      path,
      ...(Object.keys(query).length > 0 && { query }),
      ...(Object.keys(passed).length > 0 && { headers: passed }),
      ...(parsed.value !== undefined && { body: parsed.value }),
    },
  };
}

function withoutVersion(path: string): [path: string, version: string | null] {
  const match = /^\/v(\d+\.\d+)(\/.*)$/.exec(path);
  return match ? [match[2]!, match[1]!] : [path, null];
}

function versionError(version: string): string | null {
  if (compareVersions(version, MIN_API_VERSION) < 0)
    return `client version ${version} is too old. Minimum supported API version is ${MIN_API_VERSION}, please upgrade your client to a newer version`;
  if (compareVersions(version, API_VERSION) > 0)
    return `client version ${version} is too new. Maximum supported API version is ${API_VERSION}`;
  return null;
}

type Parsed = { ok: true; value: unknown } | { ok: false; message: string };

/** Requests whose body is an archive, whatever their content type says. */
const ARCHIVE_PATHS = /^\/(build|images\/(?:load|create)|containers\/[^/]+\/archive)$/;

function parseBody(path: string, contentType: string | undefined, body: Buffer): Parsed {
  if (body.length === 0) return { ok: true, value: undefined };
  if (ARCHIVE_PATHS.test(path)) {
    const archive = decodeTar(body);
    return archive ? { ok: true, value: archive } : { ok: false, message: 'archive/tar: invalid tar header' };
  }
  if (!/^application\/json\b|^text\/plain\b/.test(contentType ?? 'application/json'))
    return { ok: true, value: undefined };
  const text = body.toString('utf8');
  const value = parseJson(text);
  return value === undefined ? { ok: false, message: jsonError(text) } : { ok: true, value };
}

/** Returns the daemon's error for invalid JSON. Source: `moby: daemon/server/httputils/httputils.go ReadJSON`. */
function jsonError(text: string): string {
  const error = text.trim() === '' ? 'got EOF while reading request body' : syntaxError(text);
  return error === null ? 'unexpected content after JSON' : `invalid JSON: ${error}`;
}

/** Keeps the first value of each parameter, as Go's `FormValue` does. */
function firstValues(parameters: URLSearchParams): Record<string, string> {
  const values: Record<string, string> = {};
  for (const [key, value] of parameters) if (!Object.hasOwn(values, key)) values[key] = value;
  // An image may get several names, and several images may be saved at once.
  for (const key of ['t', 'names']) if (parameters.has(key)) values[key] = parameters.getAll(key).join(',');
  return values;
}

function passedHeaders(headers: IncomingHttpHeaders): Record<string, string> {
  const passed: Record<string, string> = {};
  for (const name of PASSED_HEADERS) {
    const value = headers[name.toLowerCase()];
    if (typeof value === 'string') passed[name] = value;
  }
  return passed;
}
