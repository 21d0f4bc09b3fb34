/** Says why a program fails when no connection to another service does. */

import { t } from '@lingui/core/macro';
import { explainLoopback } from '../../../diagnosis/words/findings/loopback-words.ts';
import { loopbackErrorIn } from '../../../docker/loopback-error.ts';
import { endOfLog, mostRelevantLine } from '../../../lib/error-line.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { SECOND, type Trial } from '../../../sandbox/copy/trial.ts';
import { standingsOf } from '../../../sandbox/observer/standing.ts';
import type { Baseline } from '../baseline.ts';
import type { Explanation, LoggedError } from '../evidence.ts';
import type { Subject } from '../subjects.ts';

/** An older line may be from the program's start, and have nothing to do with the requests. */
const LAST_LINES = 4;
const ERROR_LINE = /error|exception|warning|fail|refused|denied/i;

/** Returns the last lines of a service's tasks, by their `id`. Asking for a log is an input, so it is done on a copy. */
export function logsOf(trial: Trial, serviceId: string): { id: number; text: string }[] {
  const copy = trial.freeze()();
  const { world } = copy;
  const query = { stdout: '1', stderr: '1', tail: '50' };
  for (const { machine, container } of standingsOf(world.snapshot()).get(serviceId)?.live ?? [])
    copy.write(machine, 'GET', `/containers/${container.id}/logs`, query);
  world.advance(world.now + SECOND / 10);
  return world
    .takeReplies()
    .flatMap((reply) => ('chunk' in reply && 'text' in reply.chunk ? { id: reply.id, text: reply.chunk.text } : []));
}

/** Returns the error that a task of the service has just logged. */
export function loggedError(trial: Trial, serviceId: string): LoggedError | undefined {
  const lines = logsOf(trial, serviceId);
  const errors = [...Map.groupBy(lines, ({ id }) => id).values()].flatMap((own) =>
    endOfLog(own, LAST_LINES).flatMap(({ text }) => (ERROR_LINE.test(text) ? text : [])),
  );
  const text = mostRelevantLine(errors);
  if (!text) return undefined;
  const following = lines
    .slice(lines.findLastIndex((line) => line.text.includes(text)) + 1)
    .map((line) => line.text.trimEnd());
  const end = following.findIndex((line) => !/^ +at /.test(line));
  return { text, trace: end < 0 ? following : following.slice(0, end) };
}

/** Other variables with such a value, such as `SITE_URL`, may well mean the user's own machine. */
const BACKEND = /(^|_)(DB|DATA(BASE|SOURCE)|PG|POSTGRES|MYSQL|MARIADB|MONGO|REDIS|CACHE|AMQP|BROKER|BACKEND|UPSTREAM)/i;
const LOOPBACK = /(^|\/\/|@)(localhost|127\.0\.0\.1)([:/]|$)/;

/** Names a variable that looks for another service in the program's own container. Its value may hold a password. */
export function callToItself(
  { spec, store, service }: Subject,
  { networks }: Snapshot,
  log: string,
): Omit<Explanation, 'finding'> | null {
  const host = networks?.find(({ name }) => name === 'host');
  if (store || service.networks?.some(({ id }) => id === host?.id)) return null;
  const [variable] = (spec.TaskTemplate.ContainerSpec?.Env ?? []).flatMap((entry) => {
    const [name = '', value = ''] = entry.split(/=(.*)/s);
    return BACKEND.test(name) && LOOPBACK.test(value) ? name : [];
  });
  // A client that is given no host calls localhost too.
  if (!variable) return loopbackErrorIn(log) && { ...explainLoopback(), setting: ['environment'] };
  return {
    cause: t`${variable} points to localhost, which in a container is that container itself.`,
    remedy: t`In ${variable}, use the name of the service that it should reach.`,
    setting: ['environment'],
  };
}

/** Returns true if the stack has a database, and the service has never tried to connect to anything but itself. */
export const shunsStores = ({ id }: Subject, { services }: Baseline, { network }: Snapshot): boolean =>
  services.some(({ store }) => store) && !network?.connections.some(({ from }) => from?.id === id);
