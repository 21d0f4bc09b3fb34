/** The `inspect` check: reads one field of an Engine API response on a copy of the cluster. */
import { t } from '@lingui/core/macro';
import type * as api from '../../docker/engine-api.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import { text } from '../../protocol/untrusted.ts';
import type { Verdict } from '../../protocol/verdict.ts';
import type { Sandbox } from '../../sandbox/copy/sandbox.ts';
import { managerOf } from '../../sandbox/observer/standing.ts';
import { matchesCount } from '../format/check.ts';
import { callDaemon, TrialError } from './calls.ts';
import { type InspectCheck, inspectText, textOf } from './inspect-text.ts';
import { isCommand } from './same-command.ts';

export async function tryInspect(check: InspectCheck, sandbox: Sandbox): Promise<Verdict> {
  const body = await readObject(sandbox, check.on ?? managerOf(sandbox.world.snapshot()), check.inspect);
  const values = valuesAt(body, check.field);
  const { command } = check;
  const holds = values.some((one) => matches(check, one)) && (!command || isCommand(command, values.map(textOf)));
  const spec = /^\/services\/[^/]+$/.test(check.inspect) ? (body as api.Service).Spec : undefined;
  return { holds, saw: inspectText(check, values, spec) };
}

/** Throws `TrialError` if the daemon refuses, or does not answer. */
export async function readObject<Body>(sandbox: Sandbox, host: string, address: string): Promise<Body> {
  const { pathname: path, searchParams } = new URL(address, 'http://daemon');
  const request = { method: 'GET', path, query: Object.fromEntries(searchParams) } as const;
  const { status, body } = await callDaemon(sandbox, host, request);
  if (status >= 400) {
    const message = text(fieldsOf(body), 'message');
    throw new TrialError(t`Docker answers: ${message}`);
  }
  return body as Body;
}

/** Follows a path through objects and through every item of a list. A key may contain dots, as labels do. */
export function valuesAt(value: unknown, path: string): unknown[] {
  if (Array.isArray(value)) return value.flatMap((item) => valuesAt(item, path));
  if (value === null || value === undefined) return [];
  if (path === '') return [value];
  return Object.entries(typeof value === 'object' ? value : {}).flatMap(([key, inner]) =>
    `${path}.`.startsWith(`${key}.`) ? valuesAt(inner, path.slice(key.length + 1)) : [],
  );
}

function matches({ is, contains }: InspectCheck, value: unknown): boolean {
  if (contains !== undefined && !textOf(value).includes(contains)) return false;
  // Without `is`, any value passes that is not empty, zero or false. An object in `is` is a numeric range.
  if (is === undefined) return !['', '{}', '0', 'false'].includes(textOf(value));
  return typeof is === 'object' ? typeof value === 'number' && matchesCount(is, value) : textOf(is) === textOf(value);
}
