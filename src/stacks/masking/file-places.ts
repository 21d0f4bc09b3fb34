/** Says which places a file has: a stack file's values, an env file's variables, a secret, or text. */
import { isPair, isScalar, isSeq, LineCounter, type Scalar, visit } from 'yaml';
import { parseDotEnv } from '../../cli/compose/project/dot-env.ts';
import { firstDocument, secondDocumentAt, withIndentedQuotes } from '../../cli/compose/read-yaml.ts';
import { resolveScalar } from '../../cli/compose/resolve-scalar.ts';
import { namedPaths, outlineOf } from '../../cli/compose/stack-references.ts';
import { cached } from '../../lib/cached.ts';
import { isCredentialPath, isEnvFile } from '../../lib/credential-names.ts';
import { nameOf } from '../../shell/os/paths.ts';
import { credentialsIn } from './credentials.ts';
import { argumentsUpTo, settingPlace } from './json-places.ts';
import type { Holder, Place, Rewrite } from './place.ts';

export type FileRole = 'stack' | 'variables' | 'secret' | 'text';

/** A part of a file. `text` is what it means, which quotes and escapes may spell differently. */
interface Part {
  from: number;
  to: number;
  text: string;
  place: Place;
  /** Spells a new text in the file's syntax. */
  quote(text: string): string;
}

/** The paths of programs, which the simulation never runs. */
export const CODE = /\.([cm]?[jt]sx?|py|php|rb|pl|lua|go|java|cs)$/;
const ARGUMENTS = /^(command|entrypoint|test)$/;
const SETTINGS = /^(environment|labels|options|driver_opts|args|annotations)$/;
const ASSIGNMENT =
  /^([ \t]*(?:export +)?([\w.-]+) *= *)(?!=+\r?$)("(?:[^"\\]|\\[\s\S])*"(?=\s|$)|(?:'[^']*'|\\')+(?=\s|$)|.*)/gm;
const REFERENCE = /\$(?:\$|(\w+)|\{(\w+)(?::?-([^}]*)|:?\?[^}]*)?\})/g;

const unchanged = (text: string): string => text;

/** The files of a piece of work. They explain each other: a stack file names its secrets and uses variables. */
export class ProjectFiles {
  readonly #roles = new Map<string, FileRole>();
  readonly #secrets: ReadonlySet<string>;
  readonly #variables = new Map<string, string>();
  /** The variables that a stack file fills into a credential. */
  readonly #credentialVariables = new Set<string>();
  readonly #parts = new Map<string, Part[]>();

  /** `secrets` are the contents of secrets, wherever they came from. */
  constructor(files: readonly (readonly [path: string, text: string])[], secrets: Iterable<string> = []) {
    this.#secrets = new Set([...secrets].map((text) => text.trim()));
    const stacks = new Set(files.flatMap(([path, text]) => (isStack(path, text) ? text : [])));
    for (const [path, text] of files)
      if (!stacks.has(text) && holdsVariables(path, text))
        for (const { place, text: value } of variableParts(text))
          if (place.name && !this.#variables.has(place.name)) this.#variables.set(place.name, value);
    for (const text of stacks) {
      for (const { is, path } of namedPaths(text, (name) => this.#variables.get(name)))
        if (is === 'env_file' || is === 'secret')
          this.#roles.set(nameOf(`/${path}`), is === 'secret' ? is : 'variables');
      for (const part of this.#partsOf('stack', text)) this.#noteCredentialVariables(part);
    }
  }

  roleOf(path: string, text: string): FileRole {
    const named = this.#roles.get(nameOf(`/${path}`));
    if (named === 'secret' || this.#secrets.has(text.trim())) return isEnvFile(path) ? 'variables' : 'secret';
    if (isStack(path, text)) return 'stack';
    if (named === 'variables' || holdsVariables(path, text)) return 'variables';
    // Docker reads its own file of logins.
    return isCredentialPath(path) && !path.endsWith('.docker/config.json') ? 'secret' : 'text';
  }

  /** Fills the variables into a value of a stack file. Unlike Docker, it cannot fail: an unknown reference stays. */
  fill(template: string): string {
    return template.replace(REFERENCE, (whole, bare?: string, braced?: string, fallback?: string) => {
      const value = this.#variables.get(bare ?? braced ?? '') || fallback;
      return whole === '$$' ? '$' : value === undefined || value.length > 1000 ? whole : value;
    });
  }

  /** Returns the file with each of its places rewritten. */
  mapPlaces(text: string, { name: path = '', holder }: Place, rewrite: Rewrite): string {
    const role = this.roleOf(path, text);
    if (role === 'secret') return rewrite(text, { kind: 'secret', holder });
    // A single word can only be a value.
    if (role === 'text' && /^\s*[^\s<]+\s*$/.test(text)) return rewrite(text, { kind: 'value', holder });
    if (role === 'text')
      return rewrite(text, { kind: CODE.test(path) || path.endsWith('.sql') ? 'code' : 'text', holder });
    const source = role === 'stack' ? withIndentedQuotes(text.replace(/\r(?!\n)/g, '\n')) : text;
    // What lies between the values is keys, punctuation and comments. Docker quotes a bad line of an env file.
    const isParsed = role === 'stack' && this.#partsOf(role, text).length > 0;
    const unparsed = (rest: string): string =>
      rest.replace(/^.+$/gm, (line) => rewrite(line, { kind: /^\s*#|= *$/.test(line) ? 'text' : 'value', holder }));
    const between = (rest: string): string =>
      isParsed ? rest.replace(/#.*/g, (comment) => rewrite(comment, { kind: 'text', holder })) : unparsed(rest);
    let [result, done] = ['', 0];
    for (const part of this.#partsOf(role, text)) {
      const { name = '' } = part.place;
      const isCredential = role === 'variables' && this.#credentialVariables.has(name);
      const place = { holder, ...part.place, ...(isCredential && { name: 'PASSWORD' }) };
      const masked = rewrite(part.text, place);
      const written = source.slice(part.from, part.to);
      const at = written.indexOf(part.text);
      const spelled =
        at < 0 ? part.quote(masked) : written.slice(0, at) + masked + written.slice(at + part.text.length);
      result += between(source.slice(done, part.from)) + (masked === part.text ? written : spelled);
      done = part.to;
    }
    const end = Math.max(done, (isParsed ? secondDocumentAt(source) : null) ?? source.length);
    result += between(source.slice(done, end)) + unparsed(source.slice(end));
    return result === source ? text : result;
  }

  #partsOf(role: 'stack' | 'variables', text: string): Part[] {
    return cached(this.#parts, role + text, () => (role === 'stack' ? stackParts(text) : variableParts(text)));
  }

  #noteCredentialVariables({ text, place }: Part): void {
    if (!text.includes('$') || place.kind === 'name') return;
    const marked = text.replace(REFERENCE, (whole, bare?: string, braced?: string) =>
      whole === '$$' ? '$' : `«${bare ?? braced}»`,
    );
    for (const { from, to } of credentialsIn(marked, place)) {
      const name = /^«(\w+)»$/.exec(marked.slice(from, to))?.[1];
      if (name) this.#credentialVariables.add(name);
    }
  }
}

const SECTION = /^(services|networks|volumes|secrets|configs)$/;

/** An override file need not have services. */
function isStack(path: string, text: string): boolean {
  if (/^services *:/m.test(text)) return true;
  if (!/\.(ya?ml|json)$/.test(path) || !/services|networks|volumes|secrets|configs/.test(text)) return false;
  const keys = [...outlineOf(text).keys()].filter((key) => !/^(version$|name$|x-)/.test(key));
  return (
    keys.includes('services') || (/-overrides\.yml$|compose|stack/.test(path) && keys.every((key) => SECTION.test(key)))
  );
}

/** The import writes `NAME-variables.sh`. */
const holdsVariables = (path: string, text: string): boolean =>
  isEnvFile(path) ||
  /-variables\.sh$|(^|\/)\.env\./.test(path) ||
  (/^[A-Z][A-Z\d_]*=[^=\s]/.test(text) && !path.startsWith('/etc/') && !/^(?![A-Z\d_]+=|#).*\S/m.test(text));

function variableParts(text: string): Part[] {
  return [...text.matchAll(ASSIGNMENT)].flatMap(({ 1: start, 2: name, 3: rest, index }): Part[] => {
    const written = rest!.trimEnd();
    if (written === '') return [];
    const from = index + start!.length;
    const holder: Holder = { kind: 'variable', name: name! };
    const place = { ...settingPlace(name!, holder), isUnpublished: true };
    const quote = (value: string): string =>
      /^[\w.:/@-]*$/.test(value) ? value : `'${value.replaceAll("'", "'\\''")}'`;
    return [{ from, to: from + written.length, text: unquoted(written), place, quote }];
  });
}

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

const textOf = ({ type, tag, value }: Scalar): string =>
  String(type === 'PLAIN' && !tag ? resolveScalar(String(value)).value : value);

/** Returns the keys and values of a stack file, or nothing if it is no valid YAML. */
function stackParts(original: string): Part[] {
  if (outlineOf(original).size === 0) return [];
  const source = withIndentedQuotes(original.replace(/\r(?!\n)/g, '\n'));
  const parts: Part[] = [];
  visit(firstDocument(source, new LineCounter()) ?? null, {
    Scalar(position, node, ancestors) {
      if (!node.range) return;
      const from = node.range[0];
      const to = from + source.slice(from, node.range[1]).trimEnd().length;
      const text = textOf(node);
      const add = (place: Place, start = ''): void => {
        const quote = (value: string): string => JSON.stringify(start + value);
        parts.push({ from, to, text: text.slice(start.length), place: { ...place, isTemplate: true }, quote });
      };
      if (position === 'key') return void parts.push({ from, to, text, place: { kind: 'name' }, quote: unchanged });
      const keys = ancestors.flatMap((one) => (isPair(one) && isScalar(one.key) ? String(one.key.value) : []));
      // The second key is the name of a service, volume or network.
      const field = keys.findLast(
        (key, depth) => (depth !== 1 || keys[0]!.startsWith('x-')) && (ARGUMENTS.test(key) || SETTINGS.test(key)),
      );
      const key = keys.at(-1) ?? '';
      if (field === undefined) {
        const isFree = keys.some((one) => one.startsWith('x-')) || key === 'content' || key === 'constraints';
        return add(isFree ? { kind: 'text', name: key } : { kind: 'name' });
      }
      const list = ancestors.at(-1);
      if (ARGUMENTS.test(field)) {
        const earlier =
          isSeq(list) && typeof position === 'number' ? list.items.slice(Math.max(0, position - 30), position) : [];
        const before = earlier.map((item) => (isScalar(item) ? textOf(item) : '')).reduce(argumentsUpTo, '');
        return add({ kind: 'value', before });
      }
      const [start = '', name = key] = key === field ? (/^([^=\s]+)=/.exec(text) ?? []) : [];
      if (key === field && start === '') return add({ kind: 'text' });
      add(settingPlace(name, { kind: field === 'environment' ? 'variable' : 'setting', name }), start);
    },
  });
  return parts.sort((one, other) => one.from - other.from);
}
