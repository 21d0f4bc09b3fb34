/**
 * Masks the private values in a real swarm's objects, so that they never leave the server. `stacks/masking` decides
 * which they are. An update sends the whole service back, so its masked values are restored from a fresh read.
 */
import { createHmac, randomBytes } from 'node:crypto';
import { mapTexts } from '../../stacks/masking/masks.ts';
import { PrivateValues, type StandIn } from '../../stacks/masking/private-values.ts';

/** Every placeholder begins with this. */
export const MASK = '••••••';

const PLACEHOLDER = new RegExp(`${MASK}[a-f\\d]{8}`, 'g');
/** It never leaves this process, so a placeholder says nothing about its value. */
const KEY = randomBytes(32);

/** Equal values get equal placeholders in every response, and different values get different ones. */
export const placeholderFor: StandIn = (_, spelling) =>
  MASK + createHmac('sha256', KEY).update(spelling).digest('hex').slice(0, 8);

let shownKeys: readonly string[] = [];

/** The values of these variables, labels and options are not masked. A key that ends in `*` is a prefix. */
export function showKeys(keys: readonly string[]): void {
  shownKeys = keys;
}

const isShown = (key: string): boolean =>
  shownKeys.some((shown) => (shown.endsWith('*') ? key.startsWith(shown.slice(0, -1)) : key === shown));

/** The types of a volume that stays on its node. They count as names, or a lost node's data would go unmentioned. */
export const LOCAL_FILE_SYSTEMS = ['none', 'bind', 'ext2', 'ext3', 'ext4', 'xfs', 'btrfs', 'zfs'];

export const valuesIn = (objects: unknown, names: Iterable<string> = []): PrivateValues =>
  new PrivateValues(objects, { isReal: true, names: [...names, ...LOCAL_FILE_SYSTEMS], isShown });

/** Returns a masked copy of JSON. It may repeat the values of `beside`, and mention `names`. */
export function mask(value: unknown, { names, beside }: { names?: Iterable<string>; beside?: unknown } = {}): unknown {
  return valuesIn([value, beside], names).mask(value, placeholderFor);
}

/**
 * Restores the masked texts of an update from the object's current spec. A placeholder identifies its value, so the
 * position of a text does not matter. Returns null if a masked text is not in that spec, or not any more.
 */
export function unmask(update: unknown, spec: unknown): { value: unknown } | null {
  if (update === undefined) return { value: update };
  const originals = textsIn(spec);
  const value = mapTexts(update, (text) =>
    text.includes(MASK) ? (originals.find((original) => isMaskOf(text, original)) ?? text) : text,
  );
  // A service that was deployed from a masked copy really has such a text.
  return textsIn(value).every((text) => !text.includes(MASK) || originals.includes(text)) ? { value } : null;
}

/** Lists the keys and strings of JSON. */
function textsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.entries(value).flat().flatMap(textsIn) : [];
}

/** True if each placeholder of `masked` stands for what `original` has in its place, and the rest is the same. */
function isMaskOf(masked: string, original: string): boolean {
  const [start, ...rests] = masked.split(PLACEHOLDER);
  if (rests.length === 0 || !original.startsWith(start!) || !original.endsWith(rests.at(-1)!)) return false;
  let at = start!.length;
  for (const [index, placeholder] of masked.match(PLACEHOLDER)!.entries()) {
    const rest = rests[index]!;
    let end = index === rests.length - 1 ? original.length - rest.length : original.indexOf(rest, at + 1);
    while (end > at && placeholderFor('', original.slice(at, end)) !== placeholder)
      end = index === rests.length - 1 || end >= original.length ? -1 : original.indexOf(rest, end + 1);
    if (end <= at) return false;
    at = end + rest.length;
  }
  return true;
}
