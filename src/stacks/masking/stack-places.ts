/** Says which place each scalar of a stack file has, and rewrites the file by position and without its comments. */
import { type Document, isAlias, isMap, isScalar, isSeq, LineCounter, type Scalar, visit } from 'yaml';
import { firstDocument, secondDocumentAt, withIndentedQuotes } from '../../cli/compose/read-yaml.ts';
import { resolveScalar } from '../../cli/compose/resolve-scalar.ts';
import { splitWords } from '../../cli/opts/shell-words.ts';
import { cached } from '../../lib/cached.ts';
import { memoized } from '../../lib/memoized.ts';
import { quoteForTrace } from '../../lib/text/quoting.ts';
import { STACK_FIELDS } from './known-fields.ts';
import { type Place, type Rewrite, respelled, settingPlace, splitSetting } from './place.ts';
import { mapTemplate, variablesIn } from './templates.ts';

/** The keys that lead to a scalar. An item of a list is `[]`. */
type Path = readonly string[];

interface Part {
  from: number;
  to: number;
  /** What it means, which quotes and escapes may spell differently. */
  text: string;
  /** Null for a key. */
  path: Path | null;
}

export const SECTIONS = ['services', 'networks', 'volumes', 'secrets', 'configs'];
const SETTINGS = ['labels', 'options', 'driver_opts', 'annotations', 'sysctls'];
const VARIABLES = ['environment', 'args'];
/** The keys below these are names. */
const BY_NAME = ['networks', 'depends_on', 'extra_hosts'];
/** These fields of a service say where it runs. */
const LOCAL = ['hostname', 'domainname', 'extra_hosts', 'dns', 'dns_search', 'volumes', 'working_dir'];
const ITEM = '[]';
/** The path of a scalar that no service uses, such as one in an extension. */
const UNUSED: Path = ['x-'];

const textOf = ({ type, tag, value }: Scalar): string =>
  String((type === 'PLAIN' && !tag ? resolveScalar(String(value)).value : value) ?? '');

/** Follows aliases and merges, so that a scalar under `x-defaults` gets the path at which it is used. */
function pathsIn(document: Document): Map<Scalar, Path> {
  const paths = new Map<Scalar, Path>();
  const seen = new Map<unknown, Set<string>>();
  const walk = (given: unknown, path: Path): void => {
    const node = isAlias(given) ? given.resolve(document) : given;
    const [ways, way] = [cached(seen, node, () => new Set<string>()), path.slice(2).join()];
    if (path.length > 12 || ways.size > 20 || ways.has(way)) return;
    ways.add(way);
    if (isScalar(node) && (!paths.has(node) || !isName(path))) paths.set(node, path);
    if (isSeq(node)) for (const item of node.items) walk(item, [...path, ITEM]);
    if (!isMap(node)) return;
    for (const { key, value } of node.items) {
      const name = isScalar(key) ? (key.source ?? '') : '';
      if (name === '<<') for (const merged of isSeq(value) ? value.items : [value]) walk(merged, path);
      else if (path.length > 0 || !name.startsWith('x-')) walk(value, [...path, name]);
    }
  };
  walk(document.contents, []);
  return paths;
}

/** The keys of a path that the format defines, without the names of services and the like. */
const fieldsOf = (path: Path): string[] =>
  path.filter((key, depth) => {
    const isOwnName = depth === 1 ? SECTIONS.includes(path[0]!) : depth === 3 && BY_NAME.includes(path[2]!);
    return key !== ITEM && !isOwnName;
  });

const isName = (path: Path): boolean => fieldsOf(path).every((key) => STACK_FIELDS.has(key));

const read = memoized((text): { source: string; parts: Part[]; aliases: string[] } => {
  const whole = withIndentedQuotes(text.replace(/\r(?!\n)/g, '\n'));
  const source = whole.slice(0, secondDocumentAt(whole) ?? undefined);
  const document = firstDocument(source, new LineCounter());
  const [parts, aliases]: [Part[], string[]] = [[], []];
  if (!document) return { source, parts, aliases };
  const paths = pathsIn(document);
  visit(document, {
    Alias: (_, alias) => void (alias.resolve(document) || aliases.push(alias.source)),
    Scalar(position, node) {
      if (!node.range) return;
      const from = node.range[0];
      const to = from + source.slice(from, node.range[1]).trimEnd().length;
      parts.push({ from, to, text: textOf(node), path: position === 'key' ? null : (paths.get(node) ?? UNUSED) });
    },
  });
  return { source, parts: parts.sort((one, other) => one.from - other.from), aliases };
}, 100);

/** The variables that the file fills into names, images and ports, once for each use. */
export const variablesOfNames = (text: string): { name: string; isLocal: boolean }[] =>
  read(text).parts.flatMap(({ text, path }) =>
    path && (isName(path) || isImage(path))
      ? variablesIn(text).map((name) => ({ name, isLocal: LOCAL.includes(path[2]!) }))
      : [],
  );

const isImage = (path: Path): boolean => path.length === 3 && path[2] === 'image';

export function mapStack(text: string, rewrite: Rewrite): string {
  const { source, parts, aliases } = read(text);
  // YAML takes a password that begins with `*` for an alias, and the error quotes it.
  for (const alias of aliases) rewrite(alias, { kind: 'quote' });
  let [result, done] = ['', 0];
  const between = (to: number): string =>
    source.slice(done, to).replace(done === 0 ? /^[ \t]*#.*\r?\n|[ \t]*#.*/gm : /(\r?\n)?[ \t]*#.*/g, '');
  for (const part of parts) {
    if (part.from < done) continue;
    const masked = part.path ? mapScalar(part.text, part.path, rewrite) : rewrite(part.text, { kind: 'name' });
    const written = source.slice(part.from, part.to).replace(/^([|>]\S*)[ \t]+#.*/, '$1');
    result += between(part.from) + respelled(written, part.text, masked, JSON.stringify);
    if (part.path?.[0] === 'services') rewrite(part.path[1] ?? '', { kind: 'own-name' });
    done = part.to;
  }
  return result + between(source.length);
}

function mapScalar(text: string, path: Path, rewrite: Rewrite): string {
  if (isImage(path) && !text.includes('$')) return rewrite(text, { kind: 'image' });
  if (isImage(path) || isName(path)) return rewrite(text, { kind: 'name' });
  const fields = fieldsOf(path);
  const field = fields.find((key) => !STACK_FIELDS.has(key))!;
  const isItem = path.at(-1) === ITEM;
  if (SETTINGS.includes(field) || VARIABLES.includes(field)) {
    const kind = VARIABLES.includes(field) ? 'variable' : 'setting';
    if (!isItem) return mapTemplate(text, settingPlace(kind, path.at(-1)!), rewrite);
    const pair = splitSetting(text);
    if (pair) return `${pair[0]}=${mapTemplate(pair[1], settingPlace(kind, pair[0]), rewrite)}`;
    if (kind === 'variable')
      return mapTemplate(text, { kind: 'value', holder: { kind: 'setting', name: field }, isPassedOn: true }, rewrite);
  }
  const isCommand = field === 'command' || field === 'entrypoint';
  if (field === 'test' && isItem && /^(CMD(-SHELL)?|NONE)$/.test(text)) return text;
  const place: Place = {
    kind: 'value',
    holder:
      isCommand || field === 'test'
        ? { kind: isCommand ? 'argument' : 'check', name: path[1] ?? '' }
        : { kind: 'setting', name: fields.at(-1)! },
  };
  const split = isCommand && !isItem ? splitWords(text) : null;
  if (!split?.ok || text.includes('#')) return mapTemplate(text, place, rewrite);
  const words = split.value.map((word) => mapTemplate(word, place, rewrite));
  return words.every((word, index) => word === split.value[index]) ? text : words.map(quoteForTrace).join(' ');
}
