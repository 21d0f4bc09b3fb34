/** Orders the palette's results so that Enter, pressed at once, never changes or destroys anything. */
import { bestMatches } from './match.ts';

export interface Entry {
  group: string;
  text: string;
  isCommand?: boolean;
  /** Running it changes or replaces the cluster. */
  changes?: boolean;
  /** The entry to put before this one if it would otherwise come first. */
  harmless?: Entry;
  run(): void;
}

const MOST_RESULTS = 40;

/** `exact` entries come from the query itself and lead the list. `fallback` must be harmless. */
export function rank(exact: readonly Entry[], entries: readonly Entry[], query: string, fallback: Entry): Entry[] {
  const matches = bestMatches(entries, ({ group, text }) => `${text} ${group}`, query, MOST_RESULTS);
  const found = [...exact, ...matches.filter(({ text }) => !exact.some((entry) => entry.text === text))];
  const [first] = found;
  return first?.changes ? [first.harmless ?? fallback, ...found] : found;
}

/** Returns true for a single docker command that only reads. */
export function isReadOnly(command: string): boolean {
  return /^docker +(?:(?:node|service|stack|network|volume|secret|config|container|image) +)?(?:ls|ps|inspect|logs|services|info|version|images)(?: +[\w.:=/-]+)*$/.test(
    command,
  );
}
