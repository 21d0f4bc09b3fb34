/**
 * A request that is typed while time is paused runs on a copy of the cluster, and a link to its animation stores the
 * inputs of that copy. This file validates them, because they are as untrusted as the rest of the link.
 */
import * as v from 'valibot';
import type { Micros } from '../../protocol/events.ts';
import { type RecordedRun, recordedRun } from '../simulation/recorded-run.ts';
import { MAX_INPUTS, type RecordedInput } from '../simulation/recording.ts';
import type { World } from '../simulation/world.ts';
import { inputSchema } from './session-schema.ts';

/** The replay of a copy cannot be cancelled, so it may not last longer than this. A request gives up much earlier. */
const MAX_COPY_DURATION: Micros = 600_000_000;
/** The kinds of input that a terminal can cause on a copy, where it only opens connections. */
const ALLOWED_INPUTS: readonly string[] = ['abandon', 'steer', 'rules', 'connect', 'disconnect'];

const copySchema = v.object({ inputs: v.pipe(v.array(inputSchema), v.maxLength(MAX_INPUTS)), end: v.number() });

/** Returns the run that `copy` describes, starting from the present state of `original`, or null if it is invalid. */
export function readSavedCopy(copy: unknown, original: World): RecordedRun | null {
  if (!v.is(copySchema, copy)) return null;
  const { inputs, end } = copy;
  const isInOrder = inputs.every(({ at }, index) => at >= (inputs[index - 1]?.at ?? original.now) && at <= end);
  if (!isInOrder || end > original.now + MAX_COPY_DURATION || inputs.some(({ kind }) => !ALLOWED_INPUTS.includes(kind)))
    return null;
  const checkpoint = original.checkpoint();
  return recordedRun(inputs as RecordedInput[], end, () => ({ checkpoint, inputs: 0 }));
}
