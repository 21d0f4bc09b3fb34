/** Writes a health check, but only one whose tool the real image has. */
import { t } from '@lingui/core/macro';
import { ownValue } from '../../../lib/go-template/own-value.ts';
import type { Plain } from '../../edit/edit-stack.ts';
import { hasGuessedConfiguration, isGuessed } from '../failures/premises.ts';
import { writtenImage } from '../subjects.ts';
import { at, type Option, type Patient } from './change.ts';

/** The modelled web servers whose Dockerfiles install curl. That of nginx does so at least since 1.20. */
const HAS_CURL = /^(?!.*(slim|fpm|cli|@))(nginx(:(1\.[2-9]\d|[a-z]).*)?|(wordpress|drupal)(:.*)?)$/;

/** A stand-in has every tool and answers on every port that is named, so it would pass a check that the real image fails. */
function canTryCheck(one: Patient): boolean {
  const { live, baseline } = one;
  const { ports, calls, response, status } = one.behaviour;
  const isModelled = !live[0]!.container.standIn && (ports ?? calls ?? response ?? status) === undefined;
  const isGiven =
    !hasGuessedConfiguration(one, baseline) &&
    !['image', 'ports', 'environment'].some((key) => isGuessed(key, one, baseline));
  return isModelled && (one.isOwnCode || (isGiven && HAS_CURL.test(writtenImage(one))));
}

/** Returns the port on which the test's requests reach the service. */
export function portOf({ id, service, baseline }: Omit<Patient, 'home'>): number | undefined {
  return baseline.routes.flatMap(
    ({ port, dialled }) => dialled.get(id) ?? service.ports.find(({ published }) => published === port)?.target ?? [],
  )[0];
}

const HEALTH_ROUTE = /\.get\(\s*['"`](\/(?:api\/)?(?:health\w*|ready\w*|live\w*|ping))['"`]/;

/** Alpine's BusyBox has wget and nc, and the slim images of Node.js have no client besides Node.js itself. */
function nodeTest(one: Patient, port: number, path: string | undefined): Plain {
  const files = Object.entries(one.baseline.source?.project ?? {});
  const bases = files.flatMap(([name, text]) =>
    /Dockerfile/.test(name) ? (text.match(/^FROM .*/gim)?.at(-1) ?? []) : [],
  );
  const images = /^node[:@]/.test(writtenImage(one)) ? [writtenImage(one)] : bases;
  const url = `http://127.0.0.1:${port}${path}`;
  if (images.length > 0 && images.every((image) => image.includes('alpine')))
    return path ? `wget -qO- ${url}` : `nc -z 127.0.0.1 ${port}`;
  const script = path
    ? `fetch('${url}').then((r) => process.exit(r.ok ? 0 : 1))`
    : `require('net').connect(${port}, '127.0.0.1', process.exit)`;
  return ['CMD', 'node', '-e', script];
}

function withTest(one: Patient, test: Plain, marginSeconds = 30): Pick<Exclude<Option, false>, 'edits'> {
  const period = Math.ceil((one.behaviour.startup ?? 0) / 1e6) + marginSeconds;
  const lacksStartPeriod = Object.values(one.baseline.places.texts).some((text) =>
    /^version: *["']?3\.[0-3]\b/m.test(text),
  );
  const patience: Record<string, number | string> = lacksStartPeriod
    ? { retries: Math.ceil(period / 5) }
    : { start_period: `${period}s` };
  const set = { test, interval: '5s', ...(one.isOwnCode && { timeout: '3s' }), ...patience };
  return { edits: [{ path: at(one, 'healthcheck'), set }] };
}

/** With `usesRoute`, the check asks a route for health checks if the program's source has one. */
export function healthCheck(one: Patient, usesRoute = false): Option {
  const port = portOf(one);
  if (port === undefined || one.live[0]!.container.health !== undefined || !canTryCheck(one)) return false;
  const sources = Object.values(one.baseline.source?.project ?? {});
  const path = usesRoute ? HEALTH_ROUTE.exec(sources.join('\n'))?.[1] : undefined;
  if (usesRoute && !(one.isOwnCode && path)) return false;
  // An error status must fail the check, unless the site has no page at the root.
  const hasPage = one.baseline.routes.some(
    ({ path, status, reaches }) => path === '/' && status! < 400 && reaches.has(one.id),
  );
  const test = one.isOwnCode
    ? nodeTest(one, port, path)
    : `curl -${hasPage ? 'f' : ''}so /dev/null http://127.0.0.1:${port}/`;
  return {
    label: t`Add a health check`,
    summary: t`a new task serves once it is healthy`,
    words: t`Add a \`healthcheck\`. A new task then gets requests, and the update goes on, only once it is healthy.`,
    price: [t`A task that stops answering at that address is replaced.`],
    ...withTest(one, test),
  };
}

/** These ask by TCP, because the server that sets up a new folder listens only on a socket file. */
const READINESS_TESTS: Readonly<Record<string, string>> = {
  postgres: 'pg_isready -h 127.0.0.1',
  mysql: 'mysqladmin ping -h 127.0.0.1',
  mariadb: 'mariadb-admin ping -h 127.0.0.1',
};
/** A check that gave up while a database sets up its folder would leave that broken. */
const SETUP_SECONDS = 300;

/** Without a check, a database's update counts as completed before it accepts connections. */
export function readinessCheck(one: Patient): Option {
  const test = ownValue(READINESS_TESTS, writtenImage(one).split(/[:@]/)[0]!);
  const { name } = one;
  return (
    test !== undefined &&
    one.live[0]!.container.health === undefined && {
      words: t`A \`healthcheck\` tells when ${name} is ready.`,
      price: [],
      ...withTest(one, test, SETUP_SECONDS),
    }
  );
}

/** Has Swarm replace a program that does not find its way back to a service which has moved. */
export function checkOfPage(one: Patient): Option {
  const port = portOf(one);
  return (
    port !== undefined &&
    one.isOwnCode && {
      label: t`Check its page`,
      summary: t`Swarm replaces a task that fails`,
      words: t`Let a \`healthcheck\` ask for the page itself, so that Swarm replaces a task that no longer serves it.`,
      price: [t`Each check counts as a visit, and the tasks restart for as long as a service that they need is away.`],
      ...withTest(one, nodeTest(one, port, '/')),
    }
  );
}
