/** Imports the user's files into a session of its own, and runs the failure test there. */
import { scenarioOfSize } from '../../content/scenarios/scenarios.ts';
import type { FailureReport, FailureTestProgress } from '../../protocol/failure-test.ts';
import type { ImportRequest } from '../../protocol/import.ts';
import type { ImportPlan } from '../../protocol/worker-messages.ts';
import { maskedReport } from '../../scripting/masked-report.ts';
import { commonFolder, keyOfGiven } from '../../stacks/import/project-files.ts';
import { notesOnAssumptions } from '../../stacks/import/scenario-for-stack.ts';
import { openLocalSession } from '../library/local-session.ts';
import { type Environment, InputError, readStackFiles } from '../library/read-stack-files.ts';
import type { CheckOptions } from './arguments.ts';
import { writePatch } from './write-patch.ts';

/** Throws an `InputError` if the files cannot be read or deployed. Its message and the report hold no private value. */
export async function checkStack(
  { paths, format: _, isVerbose: __, patch, maxOutage, failOn, ...settings }: CheckOptions,
  environment: Environment,
  onProgress?: (progress: FailureTestProgress) => void,
): Promise<FailureReport> {
  const request = readStackFiles(paths, environment);
  if (settings.nodes && request.text !== undefined)
    throw new InputError("--nodes cannot be combined with docker's output, which describes the swarm");
  const typed = typedPaths(request);
  const session = await openLocalSession(scenarioOfSize(1, 0), onProgress);
  const { plan } = await session
    .call({ call: 'read-import', ...request, ...settings, asWritten: true })
    .catch(({ message }: Error) => {
      const located = message.replace(/^(.+?)(?=:\d+: )/, typed);
      throw new InputError(request.files ? located : `${paths.join(', ')}: ${message}`);
    });
  await session.load(plan.start);
  const mask = <Value>(value: Value): Promise<Value> => maskedReport(session.call, value);
  const mistake = unknownChoice(settings.choices, plan);
  if (mistake !== null) throw new InputError(await mask(mistake));
  if (plan.command) {
    const { result } = await session.call({
      call: 'run',
      host: plan.start.hosts[0]!.name,
      command: plan.command,
    });
    if (result.exit !== 0) throw new InputError(await mask(result.screen));
  }
  const { report } = await session.call({ call: 'failure-test', maxOutage, failOn }).catch(async (error: Error) => {
    // A session that still answers has refused the test, and has not crashed.
    await session.call({ call: 'edited-files' }).catch(() => Promise.reject(error));
    throw new InputError(await mask(error.message));
  });
  if (!report) throw new Error('The failure test was cancelled.');
  // The page shows these notes before the import. Here the report is all that the user sees.
  const repeated = notesOnAssumptions(plan.start.imported?.assumptions ?? []);
  const notes = plan.notes.filter((note) => !repeated.includes(note));
  const whole = { ...report, assumptions: [...new Set([...report.assumptions, ...notes])] };
  if (patch !== undefined) writePatch(patch, report.problems, plan.start.files ?? {}, typed);
  return JSON.parse(JSON.stringify(await mask(whole)), (key, value: unknown) =>
    key === 'file' ? typed(String(value)) : value,
  ) as FailureReport;
}

/** The import moves the files into the hosts' home directory. The result leads from there back to the user's disk. */
function typedPaths({ files = {} }: ImportRequest): (key: string) => string {
  const byKey = new Map(Object.keys(files).map((path) => [keyOfGiven(path), path]));
  const top = commonFolder(byKey);
  return (key) => byKey.get(top + key) ?? key;
}

/** A mistyped id would otherwise give a report about another stack than the user has in mind. */
function unknownChoice(choices: CheckOptions['choices'], { start }: ImportPlan): string | null {
  const ids = start.imported?.assumptions.map(({ id }) => id) ?? [];
  const unknown = Object.keys(choices).find((id) => !ids.includes(id));
  if (unknown === undefined) return null;
  const known = ids.length > 0 ? `; these are made:\n  ${ids.join('\n  ')}` : '';
  return `--assume: there is no assumption ${unknown}${known}`;
}
