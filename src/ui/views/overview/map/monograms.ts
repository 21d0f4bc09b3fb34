/**
 * Assigns each service one or two letters for places where its name does not fit. They are unique and assigned in order of creation,
 * so a service keeps its letters.
 */
import type { ServiceView } from '../../../../protocol/snapshot.ts';

/** Monograms by service id. */
export function monogramsOf(services: readonly Pick<ServiceView, 'id' | 'name' | 'hueIndex'>[]): Map<string, string> {
  const taken = new Set<string>();
  const monograms = new Map<string, string>();
  for (const service of [...services].sort((a, b) => a.hueIndex - b.hueIndex)) {
    const monogram = candidates(service.name).find((letters) => !taken.has(letters)) ?? '?';
    taken.add(monogram);
    monograms.set(service.id, monogram);
  }
  return monograms;
}

/**
 * Returns the monograms to try: the first letter, then with each later letter, then with each letter of the alphabet. A
 * stack prefix is ignored.
 */
function candidates(name: string): string[] {
  const own = name.toLowerCase().replace(/^[^_]+_(?=.*[a-z])/, '');
  const letters = own.replace(/[^a-z]/g, '');
  const first = letters[0] ?? 's';
  const later = [...letters.slice(1)].map((letter) => first + letter);
  const alphabet = [...'abcdefghijklmnopqrstuvwxyz'].map((letter) => first + letter);
  const any = [...'abcdefghijklmnopqrstuvwxyz'].flatMap((one) =>
    [...'abcdefghijklmnopqrstuvwxyz'].map((two) => one + two),
  );
  return [first, ...later, ...alphabet, ...any];
}
