/** Store objects are immutable, so their JSON can be cached for as long as they exist. */
import type { EpochMs } from './time.ts';

/** Wraps `write` so that it caches its last result for each object. */
export function cachedJson<Source extends object, Json>(
  write: (source: Source, epochMs: EpochMs) => Json,
): (source: Source, epochMs: EpochMs) => Json {
  const written = new WeakMap<Source, { epochMs: EpochMs; json: Json }>();
  return (source, epochMs) => {
    const known = written.get(source);
    if (known?.epochMs === epochMs) return known.json;
    const json = write(source, epochMs);
    written.set(source, { epochMs, json });
    return json;
  };
}
