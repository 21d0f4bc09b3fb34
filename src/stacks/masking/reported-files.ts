/** A report or an error quotes parts of stack files and env files, so it must know the values inside those. */
import { isPair, isScalar, LineCounter, visit } from 'yaml';
import { firstDocument, withIndentedQuotes } from '../../cli/compose/read-yaml.ts';
import { splitWords } from '../../cli/opts/shell-words.ts';
import { STACK_FIELDS } from './known-fields.ts';
import { NAME, type Place, type Placed, settingPlace, splitSetting, valuePlace } from './place.ts';
import { mapUrlPasswords } from './repetitions.ts';

const QUOTE: Place = { kind: 'quote' };
/** Groups: the name, and the value. A quoted value may span lines. */
const ASSIGNMENT = /^\ufeff?[ \t]*(?:export +)?([A-Za-z_][\w.-]*) *= *("(?:[^"\\]|\\[\s\S])*"|(?:'[^']*'|\\')+|.*).*/gm;

export const isStackFile = (text: string, path: string): boolean =>
  /^\ufeff?\{?\s*"?services"? *:/m.test(text) || /(compose|stack|overrides)[^/]*\.ya?ml$/.test(path);

/** Returns null for any other file. */
export function placesInFile(text: string, path: string): Placed[] | null {
  if (isStackFile(text, path)) return placesInStack(text);
  const isVariables = /(^|\/)\.env|\.(env|vars)$|-variables\.sh$/.test(path) || text.search(ASSIGNMENT) === 0;
  return isVariables ? placesInEnvFile(text) : null;
}

function placesInEnvFile(text: string): Placed[] {
  const values = [...text.matchAll(ASSIGNMENT)].flatMap(([, name, written]) => {
    const split = /^['"]/.test(written!) ? splitWords(written!) : null;
    const value = split?.ok ? split.value.join(' ') : written!.replace(/\s+#.*/, '');
    return withVariables(value, { ...settingPlace('variable', name!), isInEnvFile: true });
  });
  // Docker quotes a line that it cannot read.
  const others = text.replace(ASSIGNMENT, '').split(/[\r\n]+/);
  return [...values, ...others.flatMap((line): Placed[] => (/^\s*(#|$)/.test(line) ? [] : [[line, QUOTE]]))];
}

function placesInStack(text: string): Placed[] {
  const document = firstDocument(withIndentedQuotes(text.replace(/\r(?!\n)/g, '\n')), new LineCounter());
  const places: Placed[] = [];
  if (!document) return places;
  visit(document, {
    // YAML takes a password that begins with `*` for an alias, and one that begins with `!` for a tag.
    Alias: (_, alias) => void (alias.resolve(document) || places.push([alias.source, QUOTE])),
    Scalar(position, { value, source = String(value), tag }, ancestors) {
      const keys = ancestors.flatMap((one) => (isPair(one) && isScalar(one.key) ? String(one.key.value) : []));
      const fields = keys.slice(2).filter((key) => key !== 'image');
      const isName = keys.length !== 2 && !keys[0]?.startsWith('x-') && fields.every((key) => STACK_FIELDS.has(key));
      if (tag) places.push([tag.slice(1), QUOTE]);
      mapUrlPasswords(source, (password) => (places.push([password, valuePlace('password')]) ? password : ''));
      if (position === 'key' || isName) return void places.push([source, NAME]);
      const [key, own] = (typeof position === 'number' && splitSetting(source)) || [keys.at(-1) ?? '', source];
      places.push(...withVariables(own, settingPlace('setting', key)));
    },
  });
  return places;
}

/** Docker takes the end of `k7$Zq64abc` for a variable, and warns of it by name. Real ones have capitals. */
function withVariables(value: string, place: Place): Placed[] {
  const names = value.match(/(?<=\$)\w*[a-z]\w*/g) ?? [];
  const defaults = value.match(/(?<=\$\{\w+:?[-+?])[^}]+/g) ?? [];
  const texts = /^\$(\w+|\{[^}]*\})$/.test(value) ? defaults : [value, ...defaults];
  return [...texts.map((text): Placed => [text, place]), ...names.map((name): Placed => [name, QUOTE])];
}
