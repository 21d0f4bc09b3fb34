/** A script's `deploy(...)` and `importSwarm(...)`. */

import { quoted } from '../protocol/fault-checks.ts';
import type { Deployment, DeployOptions, ImportRequest } from '../protocol/import.ts';
import { isRecord } from '../protocol/is-record.ts';
import { checkCall } from './check-call.ts';
import { maskedReport } from './masked-report.ts';
import { checkOptions } from './options.ts';
import type { ImportResult, ScriptingPort } from './scripting.ts';

/** The page sends calls unchecked, and a malformed one would stop its simulation. */
function check(name: string, call: object): void {
  const checked = checkCall(call);
  if (!checked.ok) throw new TypeError(`${name}: ${checked.message}`);
}

export async function deploy(
  { call, readLocal }: ScriptingPort,
  given: string | readonly string[],
  options?: DeployOptions,
): Promise<Deployment> {
  checkOptions('deploy', options, ['name', 'env', 'choices']);
  const paths = [given].flat();
  if (paths.length === 0 || !paths.every((path) => typeof path === 'string' && path !== ''))
    throw new TypeError(`deploy: expected the path of a stack file or a list of paths, not ${quoted(given)}`);
  const request = { call: 'deploy', paths, ...options } as const;
  check('deploy', request);
  const local = readLocal?.(paths, options?.env ?? {});
  const { deployment } = await call({ ...request, ...(local && { local }) });
  return { ...deployment, notes: await maskedReport(call, deployment.notes) };
}

export async function importSwarm({ call, load }: ScriptingPort, given: string | ImportRequest): Promise<ImportResult> {
  const wanted = typeof given === 'string' ? { text: given } : given;
  if (!isRecord(wanted)) throw new TypeError('importSwarm takes the pasted text as a string, or an import request.');
  checkOptions('importSwarm', wanted, [
    'text',
    'files',
    'stackFiles',
    'name',
    'nodes',
    'seed',
    'choices',
    'asWritten',
    'onlyUsed',
  ]);
  const request = { ...wanted, call: 'read-import' } as const;
  check('importSwarm', request);
  const { start, command, notes } = (await call(request)).plan;
  await load(start);
  if (command) await call({ call: 'run', host: start.hosts[0]!.name, command });
  const { imported } = start;
  return {
    notes: await maskedReport(call, notes),
    ...(imported && { name: imported.name, assumptions: imported.assumptions }),
  };
}
