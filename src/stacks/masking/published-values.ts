/** Lists the values of content that its author has published: a lesson, a sheet, a scenario or a stack. */
import { collectInto, type Placed, wordsOf } from './place.ts';
import { mapPlaces } from './work-places.ts';

export interface Published {
  values: Set<string>;
  /** The words of its commands and files. */
  words: Set<string>;
}

const FENCED = /^([ \t]*)(`{3,}|~{3,}).*\n([\s\S]*?)\n[ \t]*\2/gm;
const SPAN = /`([^`\n]+)`/g;
/** A prompt, or the host of a lesson's move. */
const BEFORE_COMMAND = /^[ \t]*(?:\S*[$#]|(?:@\S+ )?[\w{}:.-]+:) (?=\S)/gm;
/** Code spells a value as a here-document, in quotes, after `=`, after a key or dash of YAML, or after `echo`. */
const SPELLED = [
  /<<-?\s*['"]?(\w+)['"]?.*\n(?<value>[\s\S]*?)\n\s*\1$/gm,
  /(['"])(?:[\w.-]+=)?(?<value>[\s\S]*?)\1/g,
  /(['"])(?<value>[\s\S]*?)\1/g,
  /(?<![\w.-])[\w.-]+=(?<value>[^\s'"]+)/g,
  /^[ \t]*(?:- (?:[\w.-]+=)?|[\w.-]+: )(?<value>.+)/gm,
  /\b(?:echo|printf)(?: -\w+)* (?<value>[^|>;&'"\n]+)/g,
];

/** `content` is any JSON. A text that its prose sets as code is a value too. */
export function publishedIn(content: unknown): Published {
  const places: Placed[] = [];
  mapPlaces(content, collectInto(places), { isProse: true });
  const code = places.flatMap(([given, { kind }]) => {
    const text = given.replaceAll('\r\n', '\n');
    if (kind === 'name' || kind === 'own-name') return [];
    if (kind !== 'echo' && text.search(FENCED) < 0) return text;
    const blocks = [...text.matchAll(FENCED)].map(([, indent, , block]) =>
      block!.replace(new RegExp(`^${indent}`, 'gm'), ''),
    );
    const spans = [...text.replace(FENCED, '').matchAll(SPAN)].map(([, span]) => span!);
    return [...blocks, ...spans, ...(kind === 'file' || text.search(BEFORE_COMMAND) === 0 ? [text] : [])];
  });
  const values = code.flatMap((text) => {
    const commands = text.replace(BEFORE_COMMAND, '');
    const spelled = SPELLED.flatMap((pattern) => [...text.matchAll(pattern)].map(({ groups }) => groups!.value!));
    return [text, commands, ...commands.split('\n').filter((line) => line.includes(' ')), ...spelled];
  });
  return { values: new Set(values.map((text) => text.trim())), words: new Set(code.flatMap(wordsOf)) };
}
