/** Lists the ways in which other texts repeat a private value. */
import { holdsCredential } from '../../lib/credential-names.ts';
import { spellingsOf } from './occurrences.ts';
import { splitSetting } from './place.ts';

export interface Repeated {
  value: string;
  /** The characters at the start of the spelling that are not the value's. */
  skip: number;
}

export interface Found {
  isSecret?: boolean;
  /** It is a part of a value, which only a program's output repeats. */
  isQuote: boolean;
  /** It is replaced in output, but not in the text that the user lets leave. */
  isLoose: boolean;
  /** Present for the text of a file or a config: the names of those files. */
  files?: Set<string>;
  /** The variables, labels and options that it is assigned to. */
  keys: Set<string>;
  /** The variable of an env file that it is the value of. */
  variable?: string;
}

/**
 * `whole`: the text that the user lets leave. `printed`: also the lines of a value. `words`: also its single words.
 * `shown`: as `words`, but without the loose values.
 */
export type Reach = 'whole' | 'printed' | 'words' | 'shown';

/** Such a value occurs all over, so it is replaced only in its own place. */
const isShort = (value: string, isSecret = false): boolean =>
  value.length < (isSecret ? 3 : 5) || /^\d{1,5}$/.test(value);

/**
 * Returns what each spelling stands for. A known word is never replaced, because the gaps would give the value away.
 * Nor is a line of known words, such as `replicas: 3`, or a file's password that `leaves` in a place of its own.
 */
export function repetitionsOf(
  values: Iterable<readonly [string, Found]>,
  reach: Reach,
  isKnown: (word: string) => boolean,
  hasKnownWords: (line: string) => boolean,
  leaves: (value: string) => boolean,
): Map<string, Repeated> {
  const [wholes, parts] = [new Map<string, Repeated>(), new Map<string, Repeated>()];
  for (const [value, { isSecret, isLoose, files, keys }] of values) {
    if (isLoose && (reach === 'whole' || reach === 'shown')) continue;
    if (!isShort(value, isSecret) && !isKnown(value))
      for (const spelling of spellingsOf(value)) wholes.set(spelling, { value, skip: 0 });
    else
      for (const key of keys)
        for (const start of ['=', '="', "='", '==', ' == ', '!=', ' != ', ':', ': ', ': "', ": '", '": "', '":"'])
          wholes.set(key + start + value, { value, skip: key.length + start.length });
    for (const password of !files || isSecret ? passwordsIn(value, files !== undefined) : [])
      if (!isShort(password, true) && !isKnown(password) && !(files && leaves(password)))
        for (const spelling of spellingsOf(password)) parts.set(spelling, { value, skip: 0 });
    if (reach === 'whole') continue;
    const lines = value.includes('\n') ? value.split(/\s*\n\s*/).filter(({ length }) => length >= 8) : [];
    for (const line of lines) if (isSecret ? !isKnown(line) : !hasKnownWords(line)) parts.set(line, { value, skip: 0 });
    for (const word of reach !== 'printed' && (isSecret || !files) ? value.split(/[\s"'`;|&<>,]+/) : []) {
      // Of `password=abc`, the key is a name.
      const skip = splitSetting(word) ? word.indexOf('=') + 1 : 0;
      const part = word.slice(skip);
      if (isLoose && hasKnownWords(part)) continue;
      if (!isShort(part) && !isKnown(part)) parts.set(part, { value, skip: 0 });
      else if (skip > 0 && part !== '') parts.set(word, { value, skip });
    }
  }
  return new Map([...parts, ...wholes]);
}

/** A line of an env file. Groups: the name, the quote and the value. */
const SETTING = /^[ \t]*(?:export +)?([\w.-]+) *= *(["']?)(.*?)\2(?: +#.*)?[ \t\r]*$/gm;

/** Returns the passwords of a text's URLs, and of a file's variables. */
function passwordsIn(text: string, isFile: boolean): string[] {
  const settings = isFile ? [...text.matchAll(SETTING)] : [];
  const passwords = settings.flatMap(([, name, , value]) => (holdsCredential('', `${name}=${value}`) ? value! : []));
  mapUrlPasswords(text, (password) => {
    passwords.push(password);
    return password;
  });
  return passwords;
}

/** A URL's password ends at the last `@` before its host. `db:5432/a@b` has a port. */
const URL_PASSWORD = /(?<=:\/\/[^\s:/@]{0,200}:)(?!\d+\/)(?:(?!:\/\/)[^\n"]){1,500}?(?=@[^\s@/"]*(?:[\s/"]|$))/g;

/** Rewrites the password of each URL in a text, unless a variable stands there. */
export function mapUrlPasswords(text: string, map: (password: string) => string): string {
  if (!text.includes('://')) return text;
  return text.replace(URL_PASSWORD, (written) => {
    if (/^(\$\w+|\$\{.*\}|\d+[;\s].*)$/.test(written)) return written;
    const password =
      URL.parse(`a://a?p=${written.replace(/[+&#]/g, encodeURIComponent)}`)?.searchParams.get('p') ?? written;
    const shown = map(password);
    return shown === password ? written : shown;
  });
}
