/**
 * `docker system df`. Source: `cli: cli/command/system/df.go, formatter/disk_usage.go`.
 * Simplified: images here share no layers, and nothing is built.
 */

import type { ContainerSummary, ImageSummary, Volume } from '../../../docker/engine-api.ts';
import { struct } from '../../../docker/go-types/struct.ts';
import { type GoStruct, sliceOf } from '../../../lib/go-template/go-value.ts';
import { createTemplate } from '../../../lib/go-template/template.ts';
import { formatDecimalSize } from '../../../lib/memory-bytes.ts';
import { boolFlag } from '../../flags/flag-types.ts';
import { type Listing, renderListing, rowType, withControls } from '../../table/listing.ts';
import { type Command, type CommandContext, noArgs } from '../command.ts';
import { containerListing } from '../container/container-listing.ts';
import { listFormatFlag, printListing } from '../format-flag.ts';
import { imageListing, imageRows } from '../image/image-listing.ts';
import { volumeListing } from '../volume/volume-listing.ts';

const verbose = boolFlag({ name: 'verbose', shorthand: 'v', description: 'Show each image, container and volume' });

export const dfCommand: Command = {
  kind: 'command',
  name: 'df',
  usage: '[OPTIONS]',
  description: 'Show how much of the disk is used',
  args: noArgs,
  flags: [listFormatFlag, verbose],
  run: showDiskUsage,
};

interface DiskUsage {
  LayersSize: number;
  Images: ImageSummary[];
  Containers: ContainerSummary[];
  Volumes: Volume[];
}

interface UsageRow {
  type: string;
  total: number;
  active: number;
  size: number;
  reclaimable: number;
}

const usageListing: Listing<UsageRow> = {
  typeName: '*formatter.diskUsageImagesContext',
  fields: {
    Type: { header: 'TYPE', value: (row) => row.type },
    TotalCount: { header: 'TOTAL', value: (row) => String(row.total) },
    Active: { header: 'ACTIVE', value: (row) => String(row.active) },
    Size: { header: 'SIZE', value: (row) => formatDecimalSize(row.size) },
    Reclaimable: { header: 'RECLAIMABLE', value: reclaimable },
  },
  table: '{{.Type}}\t{{.TotalCount}}\t{{.Active}}\t{{.Size}}\t{{.Reclaimable}}',
};

function reclaimable({ size, reclaimable: bytes }: UsageRow): string {
  return size > 0 ? `${formatDecimalSize(bytes)} (${Math.floor((bytes * 100) / size)}%)` : formatDecimalSize(bytes);
}

async function showDiskUsage(context: CommandContext): Promise<number> {
  const { api, flags, out } = context;
  const usage = await api.get<DiskUsage>('/system/df');
  if (flags.get(verbose)) {
    const format = flags.get(listFormatFlag);
    if (format !== '' && format !== 'table') return showDetails(context, usage, format);
    out(detailTables(context, usage));
    return 0;
  }
  return printListing(context, usageListing, usageRows(usage), { format: flags.get(listFormatFlag) });
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

function usageRows({ Images, Containers, Volumes }: DiskUsage): UsageRow[] {
  const used = Images.filter((image) => image.Containers > 0);
  const running = Containers.filter(({ State }) => /^(running|paused|restarting)$/.test(State));
  const mounted = Volumes.filter((volume) => (volume.UsageData?.RefCount ?? 0) > 0);
  const sizes = {
    images: sum(Images.map(({ Size }) => Size)),
    containers: sum(Containers.map(({ SizeRw = 0 }) => SizeRw)),
    volumes: sum(Volumes.map((volume) => Math.max(0, volume.UsageData?.Size ?? 0))),
  };
  return [
    {
      type: 'Images',
      total: Images.length,
      active: used.length,
      size: sizes.images,
      reclaimable: sizes.images - sum(used.map(({ Size }) => Size)),
    },
    {
      type: 'Containers',
      total: Containers.length,
      active: running.length,
      size: sizes.containers,
      reclaimable: sizes.containers - sum(running.map(({ SizeRw = 0 }) => SizeRw)),
    },
    {
      type: 'Local Volumes',
      total: Volumes.length,
      active: mounted.length,
      size: sizes.volumes,
      reclaimable: sizes.volumes - sum(mounted.map((volume) => Math.max(0, volume.UsageData?.Size ?? 0))),
    },
    { type: 'Build Cache', total: 0, active: 0, size: 0, reclaimable: 0 },
  ];
}

/** The type that a `--verbose` template receives. */
function detailType(isTruncated: boolean): GoStruct {
  return struct('*formatter.diskUsageContext', {
    Images: sliceOf(rowType(imageListing(false))),
    Containers: sliceOf(rowType(containerListing(!isTruncated))),
    Volumes: sliceOf(rowType(volumeListing)),
    BuildCache: sliceOf(struct('*formatter.buildCacheContext', {})),
  });
}

/** Returns the image and container rows. A container's image size is counted under images. */
function detailRows({ process }: CommandContext, { Images, Containers }: DiskUsage, isTruncated: boolean) {
  const now = process.host.clock.now();
  return {
    images: imageRows(
      Images.map((image) => ({ ...image, RepoDigests: [], SharedSize: 0, Containers: Math.max(0, image.Containers) })),
      { isTruncated, now, withDigests: false },
    ),
    containers: Containers.map((container) => ({ container: { ...container, SizeRootFs: 0 }, isTruncated, now })),
  };
}

const IMAGE_COLUMNS =
  '{{.Repository}}\t{{.Tag}}\t{{.ID}}\t{{.CreatedSince}}\t{{.Size}}\t{{.SharedSize}}\t{{.UniqueSize}}\t{{.Containers}}';
const CONTAINER_COLUMNS =
  '{{.ID}}\t{{.Image}}\t{{.Command}}\t{{.LocalVolumes}}\t{{.Size}}\t{{.RunningFor}}\t{{.Status}}\t{{.Names}}';

function detailTables(context: CommandContext, usage: DiskUsage): string {
  const { images, containers } = detailRows(context, usage, true);
  const table = <Row>(listing: Listing<Row>, rows: readonly Row[], columns: string): string => {
    const text = renderListing(listing, rows, { format: `table ${columns}` });
    return text.ok ? text.value : '';
  };
  return [
    `Images space usage:\n\n${table(imageListing(false), images, IMAGE_COLUMNS)}`,
    `Containers space usage:\n\n${table(containerListing(true), containers, CONTAINER_COLUMNS)}`,
    `Local Volumes space usage:\n\n${table(volumeListing, usage.Volumes, '{{.Name}}\t{{.Links}}\t{{.Size}}')}`,
    `Build cache usage: ${formatDecimalSize(0)}\n\nCACHE ID   CACHE TYPE   SIZE      CREATED   LAST USED   USAGE     SHARED\n`,
  ].join('\n');
}

/** All objects through one template. */
function showDetails(context: CommandContext, usage: DiskUsage, format: string): number {
  const isTable = format.startsWith('table');
  const body = isTable ? format.slice('table'.length).trim() : format;
  const template = createTemplate(
    format === 'json' ? '{{json .}}' : format === 'raw' ? RAW_DETAILS : withControls(body),
  );
  if (!template.ok) return context.fail(`template parsing error: ${template.message}`);
  const { images, containers } = detailRows(context, usage, isTable);
  const value = { Images: images, Containers: containers, Volumes: usage.Volumes, BuildCache: [] };
  const result = template.template.execute({ type: detailType(isTable), value });
  context.out(result.text);
  return result.ok ? 0 : context.fail(result.message);
}

const RAW_DETAILS = [
  `{{range .Images}}type: Image\n${imageListing(true).raw}\n{{end -}}`,
  `{{range .Containers}}type: Container\n${containerListing(true).raw}\n{{end -}}`,
  `{{range .Volumes}}type: Volume\n${volumeListing.raw}\n{{end -}}`,
].join('\n');
