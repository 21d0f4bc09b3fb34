/**
 * Checks a call to a session. A session trusts its callers and stops the simulation on an internal error, so calls from
 * a socket or from another program are checked first. The page does not load this file.
 */
import * as v from 'valibot';
import { taggedUnion } from '../protocol/call-fields.ts';
import { CALLS } from '../protocol/calls.ts';
import type { PageCall } from '../protocol/worker-messages.ts';

const anyCall = taggedUnion(
  'call',
  Object.fromEntries(Object.entries(CALLS).map(([name, { schemas }]) => [name, schemas as v.ObjectEntries])),
);

export type CheckedCall = { ok: true; call: PageCall } | { ok: false; message: string };

/** The message names the first field that is wrong. */
export function checkCall(value: unknown): CheckedCall {
  const result = v.safeParse(anyCall, value, { abortEarly: true });
  if (result.success) return { ok: true, call: result.output as PageCall };
  const [issue] = result.issues;
  return { ok: false, message: `${v.getDotPath(issue) ?? 'call'}: ${issue.message}` };
}
