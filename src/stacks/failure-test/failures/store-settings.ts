/**
 * The failures of data stores, such as databases, that follow from their settings, and that no experiment on a
 * simulated image would show. A `Subject` is a service under test, and the `Baseline` the cluster before any fault.
 */
import { t } from '@lingui/core/macro';
import { shortList } from '../../../diagnosis/words/wording.ts';
import { NEWEST_POSTGRES, POSTGRES_DATA } from '../../../images/catalogue/stores-postgres.ts';
import type { Failure } from '../../../protocol/failure-test.ts';
import type { Baseline } from '../baseline.ts';
import { type Evidence, failure } from '../evidence.ts';
import { type Subject, startsFirst, writtenImage } from '../subjects.ts';
import { isGuessed } from './premises.ts';

const setsVariable = ({ spec }: Subject, name: string): boolean =>
  (spec.TaskTemplate.ContainerSpec?.Env ?? []).some((entry) => entry.startsWith(`${name}=`));

const postgresAdvice = (): string =>
  t`Name the version in the image's tag: that of your data, if you have any. Mount the volume at /var/lib/postgresql/data up to version 17, and at /var/lib/postgresql from 18.`;

/** Returns advice if the data folder depends on a version that the user's files do not name, and else null. */
export function versionAdvice(subject: Subject, baseline: Baseline): string | null {
  const { family, folder } = subject.store ?? {};
  // Such as `:16`, `:v2.7` or `:latest-pg16`.
  const hasVersionTag = /:([^/@]*pg|v)?\d[^/]*$/.test(writtenImage(subject).replace(/@.*/, ''));
  if (hasVersionTag && !isGuessed('image', subject, baseline)) return null;
  if (family === 'influxdb') return t`Name the version in the image's tag, because the data folder depends on it.`;
  const usesPostgresFolder = family === 'postgres' && folder?.startsWith('/var/lib/postgresql/');
  return usesPostgresFolder && !setsVariable(subject, 'PGDATA') ? postgresAdvice() : null;
}

/** The simulated `postgres:latest` is version 17, and so accepts a mount that the real one refuses. */
export function outdatedMounts(evidence: Evidence): Failure[] {
  const { baseline } = evidence;
  return baseline.services.flatMap((subject) => {
    const { name, service, store } = subject;
    const isMounted = service.mounts?.some(({ target }) => target.replace(/\/+$/, '') === POSTGRES_DATA);
    const isNewest = NEWEST_POSTGRES.test(writtenImage(subject)) && !isGuessed('image', subject, baseline);
    if (!store || !isMounted || !isNewest || setsVariable(subject, 'PGDATA')) return [];
    return failure(subject, evidence, {
      is: 'tasks-missing',
      problem: 'not-running',
      symptom: t`${name} runs here, but does not start with the image that a real swarm pulls.`,
      cause: t`Its tag stands for PostgreSQL 18 or later, which refuses a mount at /var/lib/postgresql/data.`,
      remedy: postgresAdvice(),
      setting: ['image'],
    });
  });
}

/** Returns how many of the service's tasks an update stops together. A parallelism of 0 stands for all. */
const stoppedAtOnce = (one: Subject): number =>
  startsFirst(one) ? 0 : Math.min(one.live.length, (one.spec.UpdateConfig?.Parallelism ?? 1) || Infinity);

/** Returns one failure for each replicated store that an update of all its services would leave without a quorum. */
export function jointStops(evidence: Evidence): Failure[] {
  const { services } = evidence.baseline;
  return [...new Set(services.flatMap(({ cluster }) => cluster ?? []))].flatMap((cluster) => {
    const { size, needed } = cluster;
    const members = services.filter((one) => one.cluster === cluster).sort((a, b) => (a.name < b.name ? -1 : 1));
    const counts = members.map(stoppedAtOnce);
    // Outside a stack, each service is updated by a command of its own.
    const isJoint = members.length > 1 && members[0]!.service.stack !== undefined;
    const stopped = isJoint ? counts.reduce((sum, count) => sum + count) : Math.max(...counts);
    if (stopped < 2 || size - stopped >= needed) return [];
    const names = shortList(members.map(({ name }) => name));
    return failure(members[counts.indexOf(Math.max(...counts))]!, evidence, {
      is: 'tasks-missing',
      problem: 'members-stop-together',
      symptom: t`A deployment that changes ${names} would stop ${stopped} of ${size} members at once, and the cluster needs ${needed}.`,
      cause: isJoint
        ? t`\`docker stack deploy\` updates all changed services at the same time.`
        : t`Its \`parallelism\` lets an update stop several tasks at once.`,
      remedy: isJoint
        ? t`Change one member in each deployment, and wait until it has rejoined.`
        : t`Update one task at a time, with \`parallelism: 1\`.`,
      setting: isJoint ? ['image'] : ['deploy', 'update_config', 'parallelism'],
    });
  });
}
