/** The table of `docker ps`. Source: `cli: cli/command/formatter/container.go`. */

import type { ContainerPort, ContainerSummary } from '../../../docker/engine-api.ts';
import { familiarString, parseImageReference } from '../../../docker/image-reference.ts';
import { quote } from '../../../lib/go-template/go-strconv.ts';
import { ownValue } from '../../../lib/go-template/own-value.ts';
import { formatDecimalSize } from '../../../lib/memory-bytes.ts';
import { utcText } from '../../../lib/text/calendar.ts';
import { humanDuration } from '../../../lib/text/human-duration.ts';
import { ellipsis } from '../../opts/ellipsis.ts';
import type { Listing } from '../../table/listing.ts';
import { truncateId } from '../../table/truncate-id.ts';
import { labelsText } from '../labels-text.ts';

export interface ContainerRow {
  container: ContainerSummary;
  isTruncated: boolean;
  now: number;
}

/** The listing; `withSize` adds the column of `--size`. */
export function containerListing(withSize: boolean): Listing<ContainerRow> {
  const table = '{{.ID}}\t{{.Image}}\t{{.Command}}\t{{.RunningFor}}\t{{.Status}}\t{{.Ports}}\t{{.Names}}';
  return {
    typeName: '*formatter.ContainerContext',
    fields,
    lookups,
    table: withSize ? `${table}\t{{.Size}}` : table,
    raw: withSize ? `${RAW}size: {{.Size}}\n` : RAW,
  };
}

/** An empty field has no space after its colon. */
const RAW = [
  'container_id: {{.ID}}',
  'image: {{.Image}}',
  'command: {{.Command}}',
  'created_at: {{.CreatedAt}}',
  'state: {{- pad .State 1 0}}',
  'status: {{- pad .Status 1 0}}',
  'names: {{.Names}}',
  'labels: {{- pad .Labels 1 0}}',
  'ports: {{- pad .Ports 1 0}}',
  '',
].join('\n');

const fields: Listing<ContainerRow>['fields'] = {
  ID: {
    header: 'CONTAINER ID',
    value: ({ container, isTruncated }) => (isTruncated ? truncateId(container.Id) : container.Id),
  },
  Names: { header: 'NAMES', value: namesOf },
  Image: { header: 'IMAGE', value: imageOf },
  Command: {
    header: 'COMMAND',
    value: ({ container, isTruncated }) => quote(isTruncated ? ellipsis(container.Command, 20) : container.Command),
  },
  CreatedAt: { header: 'CREATED AT', value: ({ container }) => utcText(container.Created) },
  RunningFor: {
    header: 'CREATED',
    value: ({ container, now }) => `${humanDuration(now - container.Created * 1000)} ago`,
  },
  // The daemon reports the platform only with a multi-platform image store.
  Platform: { header: 'PLATFORM', value: () => null },
  Ports: { header: 'PORTS', value: ({ container }) => portsText(container.Ports) },
  State: { header: 'STATE', value: ({ container }) => container.State },
  Status: { header: 'STATUS', value: ({ container }) => container.Status },
  Size: { header: 'SIZE', value: ({ container }) => sizeOf(container) },
  Labels: { header: 'LABELS', value: ({ container }) => labelsText(container.Labels) },
  Mounts: { header: 'MOUNTS', value: mountsOf },
  LocalVolumes: {
    header: 'LOCAL VOLUMES',
    value: ({ container }) => String((container.Mounts ?? []).filter(({ Driver }) => Driver === 'local').length),
  },
  Networks: {
    header: 'NETWORKS',
    value: ({ container }) => Object.keys(container.NetworkSettings?.Networks ?? {}).join(','),
  },
};

const lookups: Listing<ContainerRow>['lookups'] = {
  Label: ({ container }, name) => ownValue(container.Labels, name) ?? '',
};

/** Strips the leading slash. Of several names, only the one that is not a link is shown. */
function namesOf({ container, isTruncated }: ContainerRow): string {
  const names = container.Names.map((name) => name.slice(1));
  const own = isTruncated ? names.find((name) => !name.includes('/')) : undefined;
  return own ?? names.join(',');
}

function imageOf({ container, isTruncated }: ContainerRow): string {
  const { Image, ImageID } = container;
  if (Image === '') return '<no image>';
  if (!isTruncated) return Image;
  const short = truncateId(ImageID);
  if (short === truncateId(Image)) return short;
  const reference = parseImageReference(Image);
  return reference === null ? Image : familiarString({ ...reference, digest: null });
}

function sizeOf({ SizeRw = 0, SizeRootFs = 0 }: ContainerSummary): string {
  const own = formatDecimalSize(SizeRw, 3);
  return SizeRootFs > 0 ? `${own} (virtual ${formatDecimalSize(SizeRootFs, 3)})` : own;
}

function mountsOf({ container, isTruncated }: ContainerRow): string {
  const names = (container.Mounts ?? []).map(({ Name, Source }) => Name || Source);
  return names.map((name) => (isTruncated ? ellipsis(name, 15) : name)).join(',');
}

/** A run of consecutive ports. `key` is `tcp` for exposed ports, and `0.0.0.0/tcp` for published ones. */
interface PortGroup {
  key: string;
  first: number;
  last: number;
}

/** Formats sorted ports. Consecutive ports that are published unchanged collapse into a range. */
export function portsText(ports: readonly ContainerPort[]): string {
  const finished: string[] = [];
  const mapped: string[] = [];
  const groups = new Map<string, PortGroup>();
  for (const { IP = '', PrivatePort, PublicPort = 0, Type } of ports.toSorted(comparePorts)) {
    if (IP !== '' && PublicPort !== PrivatePort) {
      mapped.push(`${hostPort(IP, PublicPort)}->${PrivatePort}/${Type}`);
      continue;
    }
    const key = IP === '' ? Type : `${IP}/${Type}`;
    const group = groups.get(key);
    if (group && PrivatePort === group.last + 1) group.last = PrivatePort;
    else {
      if (group) finished.push(groupText(group));
      groups.set(key, { key, first: PrivatePort, last: PrivatePort });
    }
  }
  return [...finished, ...[...groups.values()].map(groupText), ...mapped].join(', ');
}

function comparePorts(a: ContainerPort, b: ContainerPort): number {
  if (a.PrivatePort !== b.PrivatePort) return a.PrivatePort - b.PrivatePort;
  if ((a.IP ?? '') !== (b.IP ?? '')) return (a.IP ?? '') < (b.IP ?? '') ? -1 : 1;
  if (a.PublicPort !== b.PublicPort) return (a.PublicPort ?? 0) - (b.PublicPort ?? 0);
  return a.Type < b.Type ? -1 : 1;
}

function groupText({ key, first, last }: PortGroup): string {
  const range = first === last ? String(first) : `${first}-${last}`;
  const slash = key.lastIndexOf('/');
  if (slash < 0) return `${range}/${key}`;
  return `${hostPort(key.slice(0, slash), range)}->${range}/${key.slice(slash + 1)}`;
}

export function hostPort(ip: string, port: number | string): string {
  return ip.includes(':') ? `[${ip}]:${port}` : `${ip}:${port}`;
}
