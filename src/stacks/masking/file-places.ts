/** Says which places a file has. A stack file and an env file have values by position, and any other file is one value. */
import * as v from 'valibot';
import { parseDotEnv } from '../../cli/compose/project/dot-env.ts';
import { namedPaths, outlineOf } from '../../cli/compose/stack-references.ts';
import { isEnvFile } from '../../lib/credential-names.ts';
import { parseJson } from '../../lib/parse-json.ts';
import { quoteForTrace } from '../../lib/text/quoting.ts';
import { nameOf } from '../../shell/os/paths.ts';
import { mapEncodedLogin, type Place, type Rewrite, respelled, settingPlace } from './place.ts';
import { mapStack, SECTIONS, variablesOfNames } from './stack-places.ts';
import { mapTemplate } from './templates.ts';

/** Groups: the start of the line, the name, the value, and the line's end. A quoted value may span lines. */
const ASSIGNMENT =
  /^\ufeff?([ \t]*(?:export +)?([A-Za-z_][\w.-]*) *= *)(?!=+\r?$)("(?:[^"\\]|\\[\s\S])*"(?=\s|$)|(?:'[^']*'|\\')+(?=\s|$)|.*).*(\r?\n|\r)?/gm;

/** The files of a piece of work. They explain each other: a stack file names its env files and secrets. */
export class ProjectFiles {
  readonly #named = new Map<string, 'env_file' | 'secret'>();
  readonly #secrets: ReadonlySet<string>;
  /** These are filled into names. The entry is true if all of those are local. */
  readonly #variablesOfNames = new Map<string, boolean>();

  /** `secrets` are the contents of secrets, wherever they came from. */
  constructor(files: readonly (readonly [path: string, text: string])[], secrets: readonly string[]) {
    this.#secrets = new Set(secrets.map((text) => text.trim()));
    for (const text of new Set(files.flatMap(([path, text]) => (isStack(path, text) ? text : [])))) {
      for (const { is, path } of namedPaths(text, () => undefined))
        if (is === 'env_file' || is === 'secret') this.#named.set(nameOf(`/${path}`), is);
      for (const { name, isLocal } of variablesOfNames(text))
        this.#variablesOfNames.set(name, isLocal && this.#variablesOfNames.get(name) !== false);
    }
  }

  /** Returns the file with each of its places rewritten. */
  mapPlaces(text: string, { key: path = '', ...place }: Place, rewrite: Rewrite): string {
    const holder = { kind: 'file', name: path.replace(/^\/home\/docker\//, '') } as const;
    const named = this.#named.get(nameOf(`/${path}`));
    if (named === 'secret' || this.#secrets.has(text.trim()))
      return rewrite(text, { ...place, kind: 'secret', holder });
    if (isStack(path, text)) return mapStack(text, rewrite);
    if (path.endsWith('.docker/config.json') && v.is(loginsSchema, parseJson(text))) return mapLogins(text, rewrite);
    if (named === 'env_file' || holdsVariables(path))
      return this.#mapVariables(text, isImportsVariables(path), rewrite);
    // The error about a stack file that is no valid YAML may quote its values.
    if (/\.ya?ml$/.test(path) && /^services *:/m.test(text))
      mapStack(text, (part, inner) => {
        if (inner.kind === 'value' || inner.kind === 'quote') rewrite(part, { kind: 'quote' });
        return part;
      });
    return rewrite(text, { ...place, kind: 'value', holder });
  }

  /** Only the assignments remain. */
  #mapVariables(text: string, isImports: boolean, rewrite: Rewrite): string {
    // Docker quotes a line that it cannot read.
    for (const line of text.replace(ASSIGNMENT, '').split(/[\r\n]+/))
      if (!/^\s*(#|$)/.test(line)) rewrite(line, { kind: 'quote' });
    const lines = [...text.matchAll(ASSIGNMENT)].map(([, start, name, rest, end = '']) => {
      const isQuoted = /^(".*"|'.*')$/s.test(rest!);
      const written = isQuoted ? rest! : rest!.replace(/\s+#.*/, '').trimEnd();
      const value = unquoted(written);
      const place: Place = {
        ...settingPlace('variable', name!),
        isInEnvFile: true,
        isFilledIn: this.#variablesOfNames.has(name!),
        isLocal: this.#variablesOfNames.get(name!) === true,
      };
      const masked = written.startsWith("'") ? rewrite(value, place) : mapTemplate(value, place, rewrite);
      // The import sets what Docker has taken for the name of a variable.
      const shown = isImports ? start!.replace(name!, () => rewrite(name!, { kind: 'echo' })) : start;
      return shown + respelled(written, value, masked, quoteForTrace) + end;
    });
    return lines.join('');
  }
}

/** What `docker login` writes. A file with anything else in it is the user's own. */
const loginsSchema = v.strictObject({ auths: v.record(v.string(), v.strictObject({ auth: v.string() })) });

const mapLogins = (text: string, rewrite: Rewrite): string =>
  text.replace(/(?<="auth":\s*")[^"]*/g, (encoded) => mapEncodedLogin(encoded, rewrite, 'docker login'));

/** An override file need not have services. */
function isStack(path: string, text: string): boolean {
  if (!/^\ufeff?services *:/m.test(text) && !/\.(ya?ml|json)$/.test(path)) return false;
  if (!SECTIONS.some((section) => text.includes(section))) return false;
  const keys = [...outlineOf(text).keys()].filter((key) => !/^(version$|name$|x-)/.test(key));
  return (
    keys.includes('services') ||
    (/-overrides\.yml$|compose|stack/.test(path) && keys.length > 0 && keys.every((key) => SECTIONS.includes(key)))
  );
}

const isImportsVariables = (path: string): boolean => path.endsWith('-variables.sh');
const holdsVariables = (path: string): boolean =>
  isEnvFile(path) || isImportsVariables(path) || /(^|\/)\.env\./.test(path);

function unquoted(written: string): string {
  if (/^'.*'$/s.test(written)) return written.replace(/'([^']*)'|\\(')/g, '$1$2');
  if (!/^".*"$/s.test(written)) return written;
  const read = parseDotEnv(
    `A=${written}`,
    (name) => `\${${name}}`,
    () => {},
  );
  return (read.ok && read.value.get('A')) || written.slice(1, -1);
}
