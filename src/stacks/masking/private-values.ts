/**
 * Finds the user's text, for every exit and whatever its origin, and replaces what is withheld. README.md has the design.
 * It reads only the JSON that is about to leave, so it also covers the work of earlier releases.
 */
import { exampleFiles } from '../../content/examples/example-files.ts';
import { cached } from '../../lib/cached.ts';
import { isCredentialPath } from '../../lib/credential-names.ts';
import type { Holder, TextKind } from '../../protocol/text-kinds.ts';
import { nameOf } from '../../shell/os/paths.ts';
import { BUILT_IN } from './built-in-values.ts';
import { imageOpener } from './image-places.ts';
import { PRINTED_WORDS, STACK_FIELDS } from './known-fields.ts';
import { isMadeUp, stickyCookiesIn } from './made-up-values.ts';
import { type FindOccurrences, printedOccurrences, wholeOccurrences } from './occurrences.ts';
import { collectInto, isPlaceholder, type Place, type Placed, type Rewrite, wordsOf } from './place.ts';
import { type Published, publishedIn } from './published-values.ts';
import { type Found, mapUrlPasswords, type Reach, type Repeated, repetitionsOf } from './repetitions.ts';
import { mapPlaces } from './work-places.ts';

export interface Options {
  /** JSON that came from someone else, such as a lesson or a lab sheet. Its values may leave. */
  published?: unknown;
  /** The built-in values, while they are being generated. */
  builtIn?: Published;
  /** Values that the simulation or an import has made up. */
  madeUp?: readonly string[];
  /** Further names of the cluster. */
  names?: Iterable<string>;
  /** The objects are those of a real swarm. A password of the lessons is a real one there, and nobody can be asked. */
  isReal?: boolean;
  /** Says whether the value of a variable, label or option may leave because of its key. */
  isShown?(key: string): boolean;
  /** Returns the places that stand for a file, or null if it counts as a whole. */
  open?(text: string, path: string): Placed[] | null;
  /** Says whether a stack file spells out a word. */
  isWritten?(word: string): boolean;
}

/** Returns what stands in for a value. `spelling` is the text that it replaces. */
export type StandIn = (value: string, spelling: string) => string;

/** What the user chooses about: one value, or a command, request or error with several. */
export interface Row extends Holder {
  text: string;
  values: string[];
}

const NOTHING: ReadonlySet<string> = new Set();
const EXAMPLES = new Set(Object.values(exampleFiles).map((text) => text.trim()));
const GENERATED: Published = { values: new Set(BUILT_IN.values), words: new Set(BUILT_IN.words) };
/** A small number, or an id that Docker has given. */
const DOCKERS_WORD = /^(\d{1,3}|[a-z\d]{25}|[a-f\d]{64})$/;

/** A value in several places is listed under the first of these kinds, so that no ticked row lets a password out. */
const RANKS: readonly TextKind[] = [
  'secret',
  'password',
  'user',
  'variable',
  'setting',
  'header',
  'image',
  'file',
  'config',
];
const rankOf = ({ kind, holder, whole }: Place): number => {
  if (whole !== undefined) return RANKS.length + (holder?.kind === 'refusal' ? 2 : 1);
  const rank = RANKS.indexOf(kind === 'secret' && holder?.kind === 'input' ? 'secret' : holder!.kind);
  return rank < 0 ? RANKS.length : rank;
};
/** These name the routes, tables and paths of the user's files, which would break if they lost them. */
const LOOSE: readonly TextKind[] = ['exec', 'request', 'visit', 'refusal', 'line'];

/** A file that has grown holds its earlier version. A config that is in no file has no name to go by. */
const isVersionOf = ({ files, isSecret }: Found, own: Found): boolean =>
  !isSecret && !!files && !!own.files && (files.size === 0 || [...files].some((name) => own.files!.has(name)));

const isValue = ({ kind }: Place): boolean => ['value', 'secret', 'file', 'line', 'quote', 'mention'].includes(kind);

export class PrivateValues {
  /** By their texts, without the blanks around them. */
  readonly found = new Map<string, Found>();
  /** Each text of the material, with images as wholes. */
  readonly places: Placed[] = [];
  readonly #options: Options;
  readonly #published: readonly Published[];
  readonly #madeUp: ReadonlySet<string>;
  readonly #withImages: (leaf: Rewrite) => Rewrite;
  readonly #names: Set<string>;
  /** The words of the structure. */
  readonly #words: Set<string>;
  readonly #rows = new Map<string, Row>();

  /** `material` is saved work, objects of the Engine API, or a list of such things. */
  constructor(material: unknown, options: Options = {}) {
    const { isReal, published, names = [], builtIn = GENERATED, open } = options;
    this.#options = options;
    this.#published = isReal ? [] : published ? [builtIn, publishedIn(published)] : [builtIn];
    mapPlaces(material, collectInto(this.places), { isReal });
    this.#madeUp = new Set([...(options.madeUp ?? []), ...stickyCookiesIn(this.places)]);
    this.#withImages = imageOpener(this.places, isReal === true);
    this.#names = new Set([...names, 'localhost', '127.0.0.1']);
    this.#words = new Set(isReal ? [] : [...this.#names, ...Object.keys(exampleFiles)].flatMap(wordsOf));
    const leaves: Placed[] = [];
    const collect = this.#withImages(collectInto(leaves));
    for (const [text, place] of this.places)
      for (const placed of (place.kind === 'file' && open?.(text, place.holder!.name)) || [[text, place] as const])
        collect(...placed);
    for (const [text, { kind }] of leaves) {
      if (kind === 'own-name') this.#names.add(text);
      if (kind === 'name' || kind === 'own-name')
        for (const word of [text, ...text.split(/[\s=!,/:@]+/), ...(isReal ? [] : wordsOf(text))])
          this.#words.add(word);
    }
    const own = leaves.filter(([text, place]) => isValue(place) && !this.#leaves(text.trim(), place));
    const ranks = new Map<string, number>();
    for (const [text, place] of own) this.#learn(text.trim(), place);
    for (const [text, place] of own)
      if (place.holder) ranks.set(text.trim(), Math.min(ranks.get(text.trim()) ?? Infinity, rankOf(place)));
    for (const [text, place] of own)
      if (place.holder && rankOf(place) === ranks.get(text.trim())) this.#list(text.trim(), place);
  }

  /** In the order of their first use. */
  get rows(): Row[] {
    return [...this.#rows.values()];
  }

  /** Returns a copy of a JSON value without the user's text, except the `included` values. */
  mask<Value>(value: Value, standIn: StandIn, included = NOTHING, keepsPackages = false): Value {
    return mapPlaces(value, this.rewriter(standIn, included), { ...this.#options, keepsPackages });
  }

  /** Returns a function that masks one text. */
  rewriter(standIn: StandIn, included = NOTHING): Rewrite {
    const finders = new Map<Reach, FindOccurrences<Repeated>>();
    const finderFor = (reach: Reach): FindOccurrences<Repeated> => {
      const hidden = [...this.found].filter(
        ([value, { isQuote }]) =>
          !included.has(value) && !(isQuote && reach !== 'whole' && reach !== 'shown' && isMentioned(value)),
      );
      const repeated = repetitionsOf(
        hidden,
        reach,
        (text) => this.#isPrintedAnyway(text),
        (text) => this.isKnown(text),
        (text) => included.has(text) || this.#leaves(text, { kind: 'value' }),
      );
      return (reach === 'whole' ? wholeOccurrences : printedOccurrences)(repeated);
    };
    const without = (text: string, reach: Reach, isLine = false): string => {
      let [result, done] = ['', 0];
      const own = reach === 'whole' ? this.found.get(text.trim()) : undefined;
      for (const { from, to, value: repeated } of cached(finders, reach, finderFor)(text)) {
        const { value, skip } = repeated;
        const found = this.found.get(value)!;
        if (own && isVersionOf(found, own)) continue;
        // A line that writes a withheld file must not write a placeholder.
        if (isLine && found.files && /[\s=]/.test(value)) return standIn(text.trim(), text);
        if (from + skip < done) continue;
        result += text.slice(done, from + skip) + standIn(value, text.slice(from + skip, to));
        done = to;
      }
      return result + text.slice(done);
    };
    let includedWords: ReadonlySet<string> | undefined;
    const isMentioned = (text: string): boolean => {
      includedWords ??= new Set([...included].flatMap((value) => wordsOf(without(value, 'whole'))));
      return this.isKnown(text, includedWords);
    };
    const leaf: Rewrite = (text, place) => {
      const { kind, key, whole } = place;
      if (kind === 'chosen') return without(text, 'whole');
      if (kind === 'echo' || kind === 'shown') return without(text, kind === 'echo' ? 'words' : kind);
      if (kind === 'prose')
        return without(text, 'printed').replace(/“[^”]*”|„[^“]*“/g, (part) => without(part, 'words'));
      if (kind === 'refusal')
        return this.#rows.get(`refusal ${whole}`)?.values.some((value) => !included.has(value)) ? '' : text;
      if (!isValue(place)) return text;
      const value = text.trim();
      const isShown = kind === 'value' && key !== undefined && this.#options.isShown?.(key);
      const shown = isShown && mapUrlPasswords(text, (password) => standIn(password, password));
      if (shown) return without(shown, 'whole');
      if (this.#leaves(value, place)) return text;
      if (included.has(value) || (kind === 'mention' && !place.holder && isMentioned(value)))
        return without(text, 'whole', kind === 'line');
      // A request's path stays one.
      const root =
        value.startsWith('/') && (kind === 'mention' || LOOSE.includes(place.holder?.kind ?? 'file')) ? '/' : '';
      return text.replace(value, (spelling) => root + standIn(value, spelling));
    };
    return this.#withImages(leaf);
  }

  #learn(value: string, { kind, key, holder, isInEnvFile }: Place): void {
    const known = cached(this.found, value, (): Found => ({ isQuote: true, isLoose: true, keys: new Set() }));
    known.isQuote &&= holder === undefined;
    known.isLoose &&= holder === undefined || kind === 'mention' || LOOSE.includes(holder.kind);
    if (kind === 'secret' || (kind === 'file' && isCredentialPath(holder!.name))) known.isSecret = true;
    if (kind === 'file' || holder?.kind === 'config') known.files ??= new Set();
    if (kind === 'file') known.files!.add(nameOf(`/${holder!.name}`));
    if (key !== undefined) known.keys.add(key);
    if (isInEnvFile && key !== undefined) known.variable ??= key;
  }

  #list(value: string, { holder, whole }: Place): void {
    const key = whole === undefined ? `value ${value}` : `${holder!.kind} ${whole}`;
    const { values } = cached(this.#rows, key, () => ({ ...holder!, text: whole ?? value, values: [] as string[] }));
    if (!values.includes(value)) values.push(value);
  }

  /** Says whether a text is nobody's secret. */
  #leaves(value: string, { kind, key }: Place): boolean {
    if (value === '' || isPlaceholder(value)) return true;
    if ((kind === 'mention' || kind === 'quote') && this.isKnown(value)) return true;
    if (this.#options.isReal)
      return kind === 'value' && (this.#isName(value) || (key !== undefined && this.#options.isShown?.(key) === true));
    if (EXAMPLES.has(value) || this.#madeUp.has(value) || this.#isPublished(value)) return true;
    return (key !== undefined && this.#isPublished(`${key}=${value}`)) || isMadeUp(value, (word) => this.#isName(word));
  }

  #isPublished(value: string): boolean {
    return this.#published.some(({ values }) => values.has(value));
  }

  /** Swarm's DNS adds to a service's name, a client adds a port, and a secret is mounted under its name. */
  #isName(text: string): boolean {
    return this.#names.has(text) || this.#names.has(text.replace(/^tasks\.|^\/run\/secrets\/|:\d{1,5}$/g, ''));
  }

  /** Says whether each word of a text is in the structure, in published commands, or among `more`. */
  isKnown(text: string, more = NOTHING): boolean {
    const isKnown = (word: string): boolean => this.#isWord(word) || more.has(word) || DOCKERS_WORD.test(word);
    return wordsOf(text).every(isKnown);
  }

  #isWord(word: string): boolean {
    const plain = word.toLowerCase();
    const isProducts = PRINTED_WORDS.has(plain) || STACK_FIELDS.has(plain);
    return this.#words.has(word) || isProducts || this.#published.some(({ words }) => words.has(word));
  }

  /** A variable of an env file stays private in a report, even if it was filled into a name. */
  #isPrintedAnyway(text: string): boolean {
    if (this.found.get(text)?.variable !== undefined && !this.#options.isWritten?.(text))
      return PRINTED_WORDS.has(text);
    return this.#isName(text) || this.#isWord(text) || this.#isPublished(text);
  }
}
