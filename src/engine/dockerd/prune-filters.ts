/**
 * The `label`, `label!` and `until` filters of `prune`. Source: `moby: daemon/prune.go` (`matchLabels`,
 * `getUntilFromPruneFilters`).
 */
import { parseDuration } from '../../lib/go-template/go-duration.ts';
import type { Micros } from '../kernel/time.ts';
import type { Filters } from '../manager/controlapi/control-request.ts';
import { hasLabels } from '../manager/controlapi/list-filters.ts';
import type { Labels } from '../store/objects.ts';
import { parseTimestamp } from './convert/time.ts';
import type { Daemon } from './daemon.ts';
import { invalidParameter } from './errors.ts';
import { parseFilters } from './filters.ts';
import type { Call } from './state.ts';

/** Selects the objects that may be pruned. */
export interface PruneFilter {
  readonly filters: Filters;
  readonly passes: (labels: Labels, createdAt: Micros) => boolean;
}

/** Parses the filters. `more` lists the extra keys that this object type accepts. */
export function pruneFilter({ request }: Call, daemon: Daemon, more: readonly string[]): PruneFilter {
  const filters = parseFilters(request.query?.filters, ['label', 'label!', ...more]);
  if ((filters.until?.length ?? 0) > 1) throw invalidParameter('more than one until filter specified');
  const until = filters.until?.[0];
  const latest = until === undefined ? Number.POSITIVE_INFINITY : parseUntil(until, daemon);
  if (latest === null) throw invalidParameter(`failed to parse value as time or duration: ${JSON.stringify(until)}`);
  const passes = (labels: Labels, createdAt: Micros): boolean => {
    const isExcluded = Boolean(filters['label!']?.length) && hasLabels(filters, 'label!', labels);
    return createdAt <= latest && !isExcluded && hasLabels(filters, 'label', labels);
  };
  return { filters, passes };
}

/** Parses a duration ago (`10m`, `1h30m`), Unix seconds or a date. Returns null for anything else. */
function parseUntil(text: string, { host }: Daemon): Micros | null {
  const ago = parseDuration(text);
  return ago.ok && text !== '0' ? host.now - ago.value / 1000 : parseTimestamp(host.epochMs, text);
}
