/** Objects of the store are replaced, never edited: their JSON is right as long as they are there, and so written once. */
import type { EpochMs } from './time.ts';

/** `write`, which remembers what it has written of an object last. */
export function keptJson<Source extends object, Json>(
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
