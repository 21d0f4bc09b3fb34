/** Part of the first rule: a value that the simulation itself has made up is nobody's secret. */
import { drawnValues } from '../../lib/drawn-values.ts';
import type { Place } from './place.ts';

/** A manager's `state.json`, which a backup of the swarm holds. */
const NODE_ID = /(?<="node_id":")[a-z\d]{25}(?=","addr")/g;
const STICKY_SETTING = /sticky\.cookie|dynamic-cookie-key/i;
/** A proxy's hash of a task's address, in a request's header and in curl's cookie jar. */
const STICKY_COOKIE = { header: /(?<=^|; )[\w-]+=[a-f\d]{16}(?=;|$)/g, jar: /(?<=\t0\t[\w-]+\t)[a-f\d]{16}$/gm };

export function madeUpValues(places: readonly (readonly [text: string, place: Place])[]): string[] {
  const isSticky = places.some(([text]) => STICKY_SETTING.test(text));
  const patternsFor = ({ kind, name }: Place): RegExp[] => {
    if (kind === 'file') return isSticky ? [NODE_ID, STICKY_COOKIE.jar] : [NODE_ID];
    return isSticky && kind === 'text' && name === 'Cookie' ? [STICKY_COOKIE.header] : [];
  };
  const found = places.flatMap(([text, place]) => patternsFor(place).flatMap((pattern) => text.match(pattern) ?? []));
  return [...drawnValues(), ...found];
}
