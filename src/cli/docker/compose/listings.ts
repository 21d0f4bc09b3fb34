/**
 * `docker compose ps`, `ls`, `images`, `top`, `port`, `version`.
 * Source: `compose: cmd/compose/ps.go, list.go, images.go, top.go, port.go, version.go`, `cmd/formatter/container.go`.
 */

import type { ContainerInspect, ContainerSummary } from '../../../docker/engine-api.ts';
import { familiarString, parseImageReference, withDefaultTag } from '../../../docker/image-reference.ts';
import { jsonString } from '../../../lib/go-template/go-json.ts';
import { formatDecimalSize } from '../../../lib/memory-bytes.ts';
import type { Listing } from '../../table/listing.ts';
import { alignTabs } from '../../table/tab-writer.ts';
import { truncateId } from '../../table/truncate-id.ts';
import { filtersQuery } from '../client.ts';
import type { CommandContext } from '../command.ts';
import { type ContainerRow, containerListing } from '../container/container-listing.ts';
import { printListing } from '../format-flag.ts';
import { containerOf, containersOf, nameOf, numberOf, serviceOf } from './containers.ts';
import { imagesFlags, index, lsFlags, protocol, psFlags, versionFlags } from './flags.ts';
import { composeLabels, composeVersion } from './labels.ts';
import { projectOrName } from './operation.ts';

const byName = (a: ContainerSummary, b: ContainerSummary): number => (nameOf(a) < nameOf(b) ? -1 : 1);

interface PsRow extends ContainerRow {
  health: string;
  exitCode: number;
}

const dockerPs = containerListing(false);

/** The listing of `docker ps`, with a service column and untruncated names. */
const psListing: Listing<PsRow> = {
  ...dockerPs,
  table: '{{.Name}}\t{{.Image}}\t{{.Command}}\t{{.Service}}\t{{.RunningFor}}\t{{.Status}}\t{{.Ports}}',
  fields: {
    ...dockerPs.fields,
    Image: { header: 'IMAGE', value: ({ container }) => container.Image },
    Name: { header: 'NAME', value: ({ container }) => nameOf(container) },
    Service: { header: 'SERVICE', value: ({ container }) => serviceOf(container) },
    Project: { header: 'PROJECT', value: ({ container }) => container.Labels[composeLabels.project] ?? '' },
    Health: { value: ({ health }) => health },
    ExitCode: { value: ({ exitCode }) => exitCode },
  },
};

export async function ps(context: CommandContext): Promise<number> {
  const { api, args, fail, flags, out, process } = context;
  const [, key = '', value = ''] = /^([^=]*)=(.*)$/.exec(flags.get(psFlags.filter)) ?? [];
  if (flags.get(psFlags.filter) !== '' && key === '') return fail('arguments to --filter should be in form KEY=VAL');
  if (key !== '' && key !== 'status') return fail(`unknown filter ${key}`);
  const states = [...flags.get(psFlags.status), ...(key === '' ? [] : [value])];
  const { project, name } = await projectOrName(context);
  const unknown = args.find((service) => project && !project.services.has(service) && !project.disabled.has(service));
  if (unknown !== undefined) return fail(`no such service: ${unknown}`);
  const all = flags.get(psFlags.all) || states.length > 0;
  const found = await containersOf(api, name, {
    all,
    services: args,
    ...(flags.get(psFlags.all) && { oneOff: 'too' }),
  });
  const containers = found
    .filter(({ State }) => states.length === 0 || states.includes(State))
    .filter((one) => flags.get(psFlags.orphans) || !project || project.services.has(serviceOf(one)))
    .sort(byName);
  if (flags.get(psFlags.quiet)) {
    for (const { Id } of containers) out(`${Id}\n`);
    return 0;
  }
  if (flags.get(psFlags.services)) {
    out(`${[...new Set(containers.map(serviceOf))].join('\n')}\n`);
    return 0;
  }
  const now = process.host.clock.now();
  const isTruncated = !flags.get(psFlags.noTrunc);
  const rows = await Promise.all(
    containers.map(async (container) => {
      const { State } = await api.get<ContainerInspect>(`/containers/${container.Id}/json`);
      const hasEnded = State.Status === 'exited' || State.Status === 'dead';
      const health = State.Status === 'running' ? (State.Health?.Status ?? '') : '';
      return { container, isTruncated, now, health, exitCode: hasEnded ? State.ExitCode : 0 };
    }),
  );
  if (flags.get(psFlags.format) === 'json') {
    for (const row of rows) out(`${psJson(row)}\n`);
    return 0;
  }
  return printListing(context, psListing, rows, { format: flags.get(psFlags.format) });
}

/** Formats a line of `--format json`: the template fields, plus each port. */
function psJson(row: PsRow): string {
  const ports = row.container.Ports.toSorted((a, b) => a.PrivatePort - b.PrivatePort);
  const publishers = ports.map(({ IP = '', PrivatePort, PublicPort = 0, Type }) => ({
    URL: IP,
    TargetPort: PrivatePort,
    PublishedPort: PublicPort,
    Protocol: Type,
  }));
  const fields = { ...psListing.fields, Publishers: { value: () => '' } };
  const members = Object.keys(fields)
    .sort()
    .map((name) => {
      if (name === 'Publishers') return `"Publishers":${JSON.stringify(publishers)}`;
      const value = psListing.fields[name]!.value(row);
      return `${jsonString(name)}:${typeof value === 'string' ? jsonString(value, true) : String(value)}`;
    });
  return `{${members.join(',')}}`;
}

/** Prints the result of `ls` or `images` as JSON, or as a table with wider columns than docker's own. */
function printRows(
  { flags, out, fail }: CommandContext,
  headers: readonly string[],
  rows: readonly (readonly string[])[],
  json: unknown,
): number {
  const format = flags.get(lsFlags.format).toLowerCase();
  if (format === 'json') out(`${JSON.stringify(json)}\n`);
  else if (['table', 'pretty', ''].includes(format))
    out(alignTabs([headers, ...rows].map((cells) => `${cells.join('\t')}\n`).join(''), { minimum: 20, padding: 3 }));
  else return fail(`format value "${format}" could not be parsed: parsing failed`);
  return 0;
}

export async function ls(context: CommandContext): Promise<number> {
  const { api, fail, flags, out } = context;
  const query = {
    all: flags.get(lsFlags.all),
    filters: filtersQuery({ label: [composeLabels.project, composeLabels.configHash] }),
  };
  const [, key = '', wanted = ''] = /^([^=]*)=(.*)$/.exec(flags.get(lsFlags.filter)) ?? [];
  if (flags.get(lsFlags.filter) !== '' && key !== 'name') return fail(`invalid filter '${key}'`);
  const containers = await api.get<ContainerSummary[]>('/containers/json', query);
  const rows = [...Map.groupBy(containers, ({ Labels }) => Labels[composeLabels.project]!)]
    .filter(([name]) => name.includes(wanted))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, own]) => [name, statesOf(own), filesOf(own)] as const);
  if (flags.get(lsFlags.quiet)) {
    for (const [name] of rows) out(`${name}\n`);
    return 0;
  }
  const json = rows.map(([Name, Status, ConfigFiles]) => ({ Name, Status, ConfigFiles }));
  return printRows(context, ['NAME', 'STATUS', 'CONFIG FILES'], rows, json);
}

/** `exited(1), running(2)` */
function statesOf(containers: readonly ContainerSummary[]): string {
  return [...Map.groupBy(containers, ({ State }) => State)]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([state, those]) => `${state}(${those.length})`)
    .join(', ');
}

function filesOf(containers: readonly ContainerSummary[]): string {
  return [...new Set(containers.flatMap(({ Labels }) => (Labels[composeLabels.configFiles] ?? '').split(',')))].join(
    ',',
  );
}

export async function images(context: CommandContext): Promise<number> {
  const { api, args, flags, out } = context;
  const { name } = await projectOrName(context);
  const containers = await containersOf(api, name, { all: true, oneOff: 'too', services: args });
  const summaries = await Promise.all(
    containers.sort(byName).map(async (container) => {
      const { Id, Size } = await api.get<{ Id: string; Size: number }>(`/images/${container.Image}/json`);
      const reference = parseImageReference(withDefaultTag(container.Image));
      const repository = reference ? familiarString({ ...reference, tag: null, digest: null }) : '<none>';
      return {
        ContainerName: nameOf(container),
        Repository: repository,
        Tag: reference?.tag ?? '<none>',
        ID: Id,
        Size,
      };
    }),
  );
  if (flags.get(imagesFlags.quiet)) {
    for (const id of new Set(summaries.map(({ ID }) => ID))) out(`${id.slice(id.indexOf(':') + 1)}\n`);
    return 0;
  }
  const rows = summaries.map(({ ContainerName, Repository, Tag, ID, Size }) => [
    ContainerName,
    Repository,
    Tag,
    truncateId(ID),
    formatDecimalSize(Size, 3),
  ]);
  return printRows(context, ['CONTAINER', 'REPOSITORY', 'TAG', 'IMAGE ID', 'SIZE'], rows, summaries);
}

/** The output of `ps` in a container. */
interface Processes {
  Titles: string[];
  Processes: string[][] | null;
}

export async function top(context: CommandContext): Promise<number> {
  const { api, args, out } = context;
  const { name } = await projectOrName(context);
  const containers = await containersOf(api, name, { oneOff: 'too', services: args });
  const rows: string[][] = [];
  for (const container of containers.sort(byName)) {
    const { Titles, Processes } = await api.get<Processes>(`/containers/${container.Id}/top`);
    if (rows.length === 0) rows.push(['SERVICE', '#', ...Titles]);
    for (const cells of Processes ?? []) rows.push([serviceOf(container), String(numberOf(container) || ''), ...cells]);
  }
  if (rows.length > 0)
    out(alignTabs(rows.map((cells) => `${cells.join('\t')}\n`).join(''), { minimum: 4, padding: 2 }));
  return 0;
}

export async function port(context: CommandContext): Promise<number> {
  const { api, args, fail, flags, out } = context;
  const [service, wanted] = args;
  if (service === undefined || wanted === undefined)
    return fail(`requires at least 2 arg(s), only received ${args.length}`);
  if (!/^\d+$/.test(wanted)) return fail(`strconv.ParseUint: parsing "${wanted}": invalid syntax`);
  const { name } = await projectOrName(context);
  const container = await containerOf(api, name, service, flags.get(index));
  const binding = container.Ports.find(
    ({ PrivatePort, Type }) => PrivatePort === Number(wanted) && Type === flags.get(protocol),
  );
  if (binding) {
    out(`${binding.IP ?? ''}:${binding.PublicPort ?? 0}\n`);
    return 0;
  }
  const others = container.Ports.map(({ PublicPort = 0, Type }) => `${PublicPort}/${Type}`).join(', ');
  return fail(`no port ${wanted}/${flags.get(protocol)} for container ${nameOf(container)}: ${others}`);
}

export async function version({ flags, out }: CommandContext): Promise<number> {
  const isJson = flags.get(versionFlags.format) === 'json';
  if (flags.get(versionFlags.short)) out(`${composeVersion}\n`);
  else out(isJson ? `{"version":"v${composeVersion}"}\n` : `Docker Compose version v${composeVersion}\n`);
  return 0;
}
