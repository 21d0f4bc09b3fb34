/** Lists the values of content that its author has published: a lesson, a sheet, a scenario or a stack. */
import { mapPlaces } from './json-places.ts';
import { readLine } from './line-places.ts';
import { collectInto, opener, type Placed } from './places-inside.ts';

export interface Published {
  values: Set<string>;
  /** Those of `values` that it uses as secrets. */
  secrets: Set<string>;
  /** The other words of its commands, such as subcommands and flags. */
  words: Set<string>;
}

const FENCED = /^[ \t]*(`{3,}|~{3,}).*\n([\s\S]*?)\n[ \t]*\1/gm;
const SPAN = /`([^`\n]+)`/g;
/** A prompt, or the host of a lesson's move. */
const BEFORE_COMMAND = /^[ \t]*(?:\S*[$#]|(?:@\S+ )?[\w{}:.-]+:) (?=\S)/gm;

/** `content` is any JSON. A text that its prose sets as code is a value too. */
export function publishedIn(content: unknown): Published {
  const found: Placed[] = [];
  mapPlaces(content, collectInto(found), { isProse: true });
  const places: Placed[] = [];
  const addCode = (code: string): void => {
    const commands = code.replace(BEFORE_COMMAND, '');
    // A block may mix commands with their output, which the shell cannot read as one.
    for (const line of new Set([commands, ...commands.replaceAll('\\\n', ' ').split('\n')]))
      places.push([line, { kind: 'line' }]);
  };
  for (const [given, place] of found) {
    const text = given.replaceAll('\r\n', '\n');
    if (place.kind !== 'name') places.push([given, place.kind === 'line' ? { kind: 'line', key: place.key } : place]);
    if (place.kind === 'file' && /\bdocker /.test(text)) places.push([text, { kind: 'line' }]);
    if (['file', 'secret', 'line'].includes(place.kind)) continue;
    const move = /^(?:@\S+ )?[\w{}:.-]+: (.+)/s.exec(text)?.[1];
    if (move && !text.includes('\n```')) places.push([move, { kind: 'line' }]);
    for (const [, , block] of text.matchAll(FENCED)) {
      const indent = /^[ \t]*/.exec(block!)![0];
      const code = block!.replace(new RegExp(`^${indent}`, 'gm'), '');
      places.push([code, { kind: 'file', key: '' }]);
      if (/^(export )?\w+=/.test(code)) places.push([code, { kind: 'file', key: '.env' }]);
      addCode(code);
    }
    for (const [, span] of text.replace(FENCED, '').matchAll(SPAN)) {
      places.push([span!, { kind: 'value' }]);
      if (span!.includes(' ')) addCode(span!);
    }
  }
  const words = new Set<string>();
  const leaves: Placed[] = [];
  for (const [text, { kind }] of places) {
    const { hasClient = false, loose = [], opaque = [] } = kind === 'line' ? readLine(text, (part) => part) : {};
    if (hasClient && opaque.length === 0) for (const word of loose) words.add(word);
    // A script may pass its arguments on.
    for (const word of opaque) leaves.push([word, { kind: 'value' }]);
  }
  const collect = opener(places, { isKnown: (word) => words.has(word) })(collectInto(leaves));
  for (const [text, place] of places) collect(text, place);
  const textsOf = (...kinds: string[]): Set<string> =>
    new Set(leaves.flatMap(([text, { kind }]) => (kinds.includes(kind) ? text.trim() : [])));
  return { values: textsOf('value', 'secret'), secrets: textsOf('secret'), words };
}
