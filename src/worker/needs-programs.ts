/** Says which of the page's calls have to wait for the images' programs. A shell's writes wait in `WorldDriver`. */
import { defaultScenario, scenarioNamed } from '../content/scenarios/scenarios.ts';
import type { PageCall } from '../protocol/worker-messages.ts';

/** These calls create no container of a new kind, except through a shell. */
const SELF_SUFFICIENT: ReadonlySet<PageCall['call']> = new Set([
  'advance',
  'button',
  'events',
  'examine-text',
  'fault',
  'file-inside',
  'folder',
  'keep',
  'keep-copy',
  'kept',
  'line-help',
  'list-files',
  'load-start',
  'load-stop',
  'look',
  'moment',
  'move-file',
  'redo',
  'run',
  'running-command',
  'snapshot',
  'step',
  'stop-at',
  'typed-request',
  'undo',
  'wait-for',
  'write-file',
]);

export function needsPrograms(call: PageCall): boolean {
  if (call.call !== 'load') return !SELF_SUFFICIENT.has(call.call);
  const start = typeof call.start === 'string' ? scenarioNamed(call.start) : call.start;
  return JSON.stringify(start) !== JSON.stringify(scenarioNamed(defaultScenario));
}
