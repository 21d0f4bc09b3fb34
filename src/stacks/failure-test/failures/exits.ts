/** Says why a service's task ended, from what its container left behind: a stack trace or a failed health check. */
import { t } from '@lingui/core/macro';
import { crashError } from '../../../diagnosis/facts/situation/crash-line.ts';
import { explainOldMount } from '../../../diagnosis/words/findings/task-words.ts';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import { explainCheck } from '../../../diagnosis/words/mismatches/check-text.ts';
import { POSTGRES_DATA } from '../../../images/catalogue/stores-postgres.ts';
import { mostRelevantLine } from '../../../lib/error-line.ts';
import type { Failure, FilePlace } from '../../../protocol/failure-test.ts';
import type { World } from '../../../sandbox/simulation/world.ts';
import type { Baseline } from '../baseline.ts';
import { lineInCode } from '../code-lines.ts';
import type { Evidence, Exit } from '../evidence.ts';
import type { Subject } from '../subjects.ts';

/** Returns the service's latest exit with an error since the last deployment. */
export function lastExit(world: World, serviceId: string): Exit | undefined {
  const after = world.snapshot().commands?.file?.after ?? 0;
  let found: Exit | undefined;
  for (const { id, kind, data } of world.events()) {
    if (id <= after || kind !== 'container.exited' || data.serviceId !== serviceId) continue;
    // Swarm's own stop ends a container with 0, or with 128 plus the signal. Only npm exits with 1.
    const isStopped = data.exitCode >= 128 || data.log?.at(-1) === 'npm error signal SIGTERM';
    if (data.failedCheck !== undefined || (data.exitCode > 0 && !isStopped)) found = data;
  }
  return found;
}

const LOST_CONNECTION =
  /Socket closed unexpectedly|ECONNRESET|Connection (terminated|lost)|terminating connection|ENOTFOUND|ECONNREFUSED(?!.*(127\.0\.0\.1|::1))/;
const NEW_CLIENT = /\b(createClient|createConnection|Pool|Client)\(/;

/** Returns the line that makes a database's client, if the code listens to no `error` event. */
export const unguardedClient = (baseline: Baseline): FilePlace | null =>
  lineInCode(baseline, (line) => /\.on\(\s*['"`]error/.test(line))
    ? null
    : lineInCode(baseline, (line) => NEW_CLIENT.test(line));

/** Returns the fields of a failure that the exit explains. `onlyCrash` leaves out what the diagnosis says as well, unless it has a line to mark. */
export function explainExit(subject: Subject, evidence: Evidence, onlyCrash = false): Partial<Failure> {
  const { baseline } = evidence;
  const { log = [], failedCheck } = evidence.lastExit(subject.id) ?? {};
  const [crash] = crashError(baseline.source?.project ?? {}, log);
  const isThrown = log.at(-1)?.startsWith('Node.js v') === true;
  const error = crash?.message ?? mostRelevantLine(log);
  const { places } = baseline;
  const { name } = subject.service;
  const oldMount = explainOldMount(error);
  if (oldMount) return { ...oldMount, place: places.placeOf(name, places.mountAt(name, POSTGRES_DATA)) };
  const client = isThrown && LOST_CONNECTION.test(error) && unguardedClient(baseline);
  if (client)
    return {
      cause: t`Nothing handles the client's \`error\` event, so a lost connection ends the program: “${error}”`,
      remedy: t`Give the client a listener, such as \`.on('error', console.error)\`.`,
      place: client,
    };
  if (crash)
    return { cause: t`The program crashes: “${error}”`, remedy: '', place: { file: crash.file, line: crash.line } };
  const place = places.placeOf(name, ['healthcheck', 'test']);
  const mismatch = explainCheck(failedCheck ?? '');
  const task = subject.name;
  if (mismatch) return { ...mismatch, cause: sentences(t`${task} was stopped as unhealthy.`, mismatch.cause), place };
  if (onlyCrash) return {};
  if (failedCheck === undefined) return error ? { cause: t`Its log says: “${error}”` } : {};
  const output = failedCheck.trim();
  return {
    cause: output ? t`Its health check fails: “${output}”` : t`Swarm stopped it as unhealthy.`,
    remedy: /not found/.test(output) ? t`Use a tool that the image has, or install it in the Dockerfile.` : '',
    place,
  };
}
