/** A script's `waitFor(...)`: advances virtual time until a condition holds, or throws with the diagnosed problems. */

import { countsOf } from '../diagnosis/assessment/assess.ts';
import { findingTextOf } from '../diagnosis/findings/finding-words.ts';
import { quoted } from '../protocol/fault-checks.ts';
import type { Snapshot } from '../protocol/snapshot.ts';
import { maskedReport } from './masked-report.ts';
import { checkOptions, checkSeconds } from './options.ts';
import type { Condition, ScriptingPort, WaitOptions } from './scripting.ts';

const DEFAULT_SECONDS = 120;
/** The virtual time between two calls of a predicate. */
const STEP_MICROS = 250_000;
const MAX_FINDINGS = 5;

export async function waitFor(call: ScriptingPort['call'], given: Condition, options?: WaitOptions): Promise<Snapshot> {
  checkOptions('waitFor', options, ['within']);
  checkSeconds('waitFor: within', options?.within);
  const within = options?.within ?? DEFAULT_SECONDS;
  const takeSnapshot = async (): Promise<Snapshot> => (await call({ call: 'snapshot' })).snapshot;
  const timeoutError = async (): Promise<Error> =>
    new Error(await maskedReport(call, timeoutText(given, within, await takeSnapshot())));
  const condition = given === 'converged' ? isConverged : given;
  if (typeof condition === 'string') {
    const { isMet } = await call({ call: 'wait-for', condition, seconds: within });
    if (!isMet) throw await timeoutError();
    return takeSnapshot();
  }
  if (typeof condition !== 'function')
    throw new TypeError(`waitFor: the condition must be a function of the snapshot or a string, not ${quoted(given)}`);
  let snapshot = await takeSnapshot();
  const deadline = snapshot.now + Math.round(within * 1e6);
  while (!(await condition(snapshot))) {
    // A predicate that runs commands takes time of its own.
    const left = deadline - (await call({ call: 'moment' })).now;
    if (left <= 0) throw await timeoutError();
    await call({ call: 'advance', seconds: Math.min(STEP_MICROS, left) / 1e6 });
    snapshot = await takeSnapshot();
  }
  return snapshot;
}

/** Returns true if every service has its desired tasks (completed ones for a job), and no update is unfinished. */
function isConverged(snapshot: Snapshot): boolean {
  return snapshot.services.every((service) => {
    const { mode, desired, completed = 0, updateStatus } = service;
    const hasTasks = mode.endsWith('-job') ? completed >= desired : countsOf(snapshot, service).confirmed === desired;
    return hasTasks && (updateStatus === null || updateStatus.state.endsWith('completed'));
  });
}

function timeoutText(condition: Condition, within: number, snapshot: Snapshot): string {
  const { findings = [], services } = snapshot;
  const awaited = typeof condition === 'string' ? quoted(condition) : String(condition).replace(/\s+/g, ' ');
  const counts = services.map((service) => `${service.name} ${countsOf(snapshot, service).count}/${service.desired}`);
  const problemLines = findings
    .filter(({ severity, code }) => severity !== 'note' || code === 'scaled-to-zero')
    .map((finding) => {
      const { symptom, cause, details, remedy } = findingTextOf(finding, findings);
      return `- ${[symptom, cause, details, remedy].filter(Boolean).join(' ')}`;
    });
  return [
    `Waited ${within} virtual seconds for ${awaited.slice(0, 300)}`,
    `Services: ${counts.join(', ') || 'none'}`,
    ...(problemLines.length > 0 ? problemLines.slice(0, MAX_FINDINGS) : ['The diagnosis finds no problem.']),
    ...(problemLines.length > MAX_FINDINGS
      ? [`- ${problemLines.length - MAX_FINDINGS} more in snapshot().findings`]
      : []),
  ].join('\n');
}
