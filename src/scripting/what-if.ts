/** A script's `whatIf(...)`. */

import { caveatsOf } from '../diagnosis/what-if/caveats.ts';
import { figuresOf, measuresOf } from '../diagnosis/what-if/differences.ts';
import { quoted } from '../protocol/fault-checks.ts';
import { isRecord } from '../protocol/is-record.ts';
import { graveHarmsOf } from '../protocol/outcome.ts';
import { MAX_CHANGES, MAX_LINES, MAX_RUNS } from '../protocol/what-if.ts';
import { maskedReport } from './masked-report.ts';
import { checkOptions } from './options.ts';
import type { ScriptingPort, WhatIfOptions, WhatIfResult } from './scripting.ts';

/** All variants together. */
const MAX_COPIES = 2000;

export async function whatIf(call: ScriptingPort['call'], options?: WhatIfOptions): Promise<WhatIfResult> {
  checkOptions('whatIf', options, ['changes', 'runs']);
  const { changes: given = {}, runs } = options ?? {};
  if (!isRecord(given))
    throw new TypeError(
      `whatIf: changes must be an object with a list of commands for each name, not ${quoted(given)}`,
    );
  const changes = Object.entries(given).map(([name, lines]) => ({ name, lines: checkedLines(name, lines) }));
  if (changes.length > MAX_CHANGES)
    throw new RangeError(`whatIf: at most ${MAX_CHANGES} changes can be compared, not ${changes.length}`);
  const most = Math.min(MAX_RUNS, Math.floor(MAX_COPIES / (changes.length + 1)));
  if (runs !== undefined && !(Number.isInteger(runs) && runs >= 1 && runs <= most))
    throw new RangeError(`whatIf: runs must be a whole number from 1 to ${most}, not ${quoted(runs)}`);
  const { answer } = await call({ call: 'what-if', question: { changes, runs } }).catch(async ({ message }: Error) => {
    throw new Error(`whatIf: ${await maskedReport(call, message)}`);
  });
  if (!answer) throw new Error('whatIf: the experiment was cancelled');
  // A node that is marked Down in error also counts as noticed.
  const measures = measuresOf(answer.variants).filter((measure) => measure !== 'falseAlarms');
  return {
    variants: answer.variants.map(({ name, runs: own }) => ({
      name,
      runs: own.map((run) => {
        const harms = graveHarmsOf(run);
        return {
          ...figuresOf(run, measures),
          ...(harms.length > 0 && { harms }),
          ...(run.ending === 'cut-off' && { isCutOff: true as const }),
        };
      }),
    })),
    notes: await maskedReport(call, caveatsOf(answer)),
  };
}

function checkedLines(name: string, lines: unknown): string[] {
  if (name === 'unchanged') throw new TypeError('whatIf: "unchanged" is the name of the first variant');
  if (!Array.isArray(lines) || !lines.every((line) => typeof line === 'string'))
    throw new TypeError(`whatIf: the change ${quoted(name)} must be a list of commands, not ${quoted(lines)}`);
  if (lines.length > MAX_LINES) throw new RangeError(`whatIf: a change has at most ${MAX_LINES} commands`);
  return lines;
}
