/** The filters of `GET /containers/json`. Source: `moby: daemon/list.go` (`foldFilter`, `includeContainerInList`). */
import type * as api from '../../../docker/engine-api.ts';
import type { Micros } from '../../kernel/time.ts';
import type { Filters } from '../../manager/controlapi/control-request.ts';
import { hasLabels } from '../../manager/controlapi/list-filters.ts';
import type { Container } from '../../runtime/container.ts';
import type { Daemon } from '../daemon.ts';
import { invalidParameter } from '../errors.ts';
import { boolFilter, exactly, isTrue, matches, parseFilters } from '../filters.ts';
import { isImage, ports } from './container.ts';
import { attachmentsOf } from './endpoint.ts';

const KEYS = [
  'ancestor',
  'before',
  'exited',
  'expose',
  'health',
  'id',
  'is-task',
  'isolation',
  'label',
  'name',
  'network',
  'publish',
  'since',
  'status',
  'volume',
];
const STATES = ['created', 'running', 'paused', 'restarting', 'removing', 'exited', 'dead'];
const HEALTH = ['none', 'starting', 'healthy', 'unhealthy'];

/** Selects containers, and says whether stopped ones may match. */
export interface ContainerFilter {
  readonly asksState: boolean;
  readonly passes: (container: Container) => boolean;
}

/** Parses the filters and rejects invalid values. */
export function containerFilter(text: string | undefined, daemon: Daemon): ContainerFilter {
  const filters = parseFilters(text, KEYS);
  checkValues(filters, daemon);
  const [published, exposed] = [parsePortFilter(filters, 'publish'), parsePortFilter(filters, 'expose')];
  const passes = (container: Container): boolean =>
    isOfState(container, filters) &&
    isNamed(container, filters, daemon) &&
    isOnNetwork(container, filters) &&
    hasVolume(container, filters) &&
    isBetween(container.createdAt, filters, daemon) &&
    hasPort(container, published, ({ PublicPort }) => PublicPort, daemon) &&
    hasPort(container, exposed, ({ PrivatePort }) => PrivatePort, daemon);
  return { asksState: Boolean(filters.status?.length), passes };
}

function checkValues(filters: Filters, daemon: Daemon): void {
  const code = filters.exited?.find((text) => !/^[-+]?\d+$/.test(text));
  if (code !== undefined)
    throw invalidValue('exited', code, `strconv.Atoi: parsing ${JSON.stringify(code)}: invalid syntax`);
  const state = filters.status?.find((status) => !STATES.includes(status));
  if (state !== undefined) throw invalidValue('status', state, notOneOf('state', state, STATES));
  boolFilter(filters, 'is-task');
  const health = filters.health?.find((text) => !HEALTH.includes(text));
  if (health !== undefined) throw invalidValue('health', health, notOneOf('health', health, HEALTH));
  const unknown = [...(filters.before ?? []), ...(filters.since ?? [])].find((ref) => !daemon.host.runtime.find(ref));
  if (unknown !== undefined) throw invalidParameter(`No such container: ${unknown}`);
}

const invalidValue = (key: string, value: string, why: string): Error =>
  invalidParameter(`invalid filter '${key}=${value}': ${why}`);

function notOneOf(what: string, value: string, known: readonly string[]): string {
  return `invalid value for ${what} (${value}): must be one of ${known.join(', ')}`;
}

function isOfState(container: Container, filters: Filters): boolean {
  return (
    exactly(filters, 'status', container.state) &&
    exactly(filters, 'health', container.health.status) &&
    (!filters.exited?.length ||
      (container.state === 'exited' && filters.exited.some((code) => Number(code) === container.exitCode))) &&
    (!filters['is-task']?.length || (container.taskId !== null) === isTrue(filters['is-task'][0]))
  );
}

function isNamed(container: Container, filters: Filters, daemon: Daemon): boolean {
  const { name, labels } = container.config;
  return (
    (!filters.id?.length || filters.id.some((id) => container.id.startsWith(id))) &&
    (matches(filters, 'name', name) || matches(filters, 'name', `/${name}`)) &&
    hasLabels(filters, 'label', labels) &&
    (!filters.ancestor?.length || filters.ancestor.some((image) => isImage(image, container, daemon)))
  );
}

function isOnNetwork(container: Container, { network: wanted }: Filters): boolean {
  return (
    !wanted?.length || attachmentsOf(container).some(({ id, name }) => wanted.includes(id) || wanted.includes(name))
  );
}

/** Matches a volume by name or mount path. */
function hasVolume({ config }: Container, { volume: wanted }: Filters): boolean {
  return (
    !wanted?.length || config.mounts.some(({ source, target }) => wanted.includes(source) || wanted.includes(target))
  );
}

function isBetween(createdAt: Micros, { since, before }: Filters, { host }: Daemon): boolean {
  const made = (ref: string): Micros => host.runtime.find(ref)!.createdAt;
  return (since ?? []).every((ref) => createdAt > made(ref)) && (before ?? []).every((ref) => createdAt < made(ref));
}

/** Port ranges with their protocol. Null matches any port. */
type PortRanges = readonly { first: number; last: number; protocol: string }[] | null;

/** Parses `80`, `53/udp` or `8000-8010/tcp`. `go-connections: nat/parse.go` */
function parsePortFilter(filters: Filters, key: 'publish' | 'expose'): PortRanges {
  const wanted: { first: number; last: number; protocol: string }[] = [];
  for (const text of filters[key] ?? []) {
    if (text.includes(':')) throw invalidParameter(`filter for '${key}' should not contain ':': ${text}`);
    const [range = '', protocol = 'tcp'] = text.split('/');
    const portError = (why: string): Error => invalidParameter(`error while looking up for ${key} ${text}: ${why}`);
    if (range === '') throw portError('Empty string specified for ports.');
    const [first = '', last = first] = range.split('-');
    const nonNumeric = [first, last].find((port) => !/^\d+$/.test(port));
    if (nonNumeric !== undefined)
      throw portError(`strconv.ParseUint: parsing ${JSON.stringify(nonNumeric)}: invalid syntax`);
    if (Number(last) < Number(first)) throw portError(`Invalid range specified for the Port: ${range}`);
    wanted.push({ first: Number(first), last: Number(last), protocol });
  }
  return wanted.length > 0 ? wanted : null;
}

function hasPort(
  container: Container,
  wanted: PortRanges,
  portOf: (port: api.ContainerPort) => number | undefined,
  daemon: Daemon,
): boolean {
  if (!wanted) return true;
  return ports(container, daemon).some((port) => {
    const number = portOf(port) ?? 0;
    return wanted.some(({ first, last, protocol }) => number >= first && number <= last && port.Type === protocol);
  });
}
