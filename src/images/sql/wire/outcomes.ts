/** What both protocols say about an outcome. */
import { gapSentence } from '../../../lib/gap-sentence.ts';
import type { Failure, Success } from './backend.ts';

/** The client's host finds the sentence in the bytes, and logs it. */
export function gap(what: string, severity: Failure['severity'] = 'ERROR'): Failure {
  const message = gapSentence(what.replace(/[\0\r\n]/g, ' ').slice(0, 300));
  return { ok: false, severity, code: '0A000', message, mysql: `1235 (42000): ${message}` };
}

export const worded = (failure: Failure): Failure => (failure.gap ? gap(failure.gap) : failure);

/** The number at the end of a tag such as `INSERT 0 3`. */
export const countIn = ({ tag }: Success): number => Number(/\d+$/.exec(tag)?.[0] ?? 0);
