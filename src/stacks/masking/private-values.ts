/**
 * Decides which values are private, for every exit and whatever their origin. README.md has the design. It reads only
 * the JSON that is about to leave, so it also covers the work of earlier releases.
 */
import { exampleFiles } from '../../content/examples/example-files.ts';
import { cached } from '../../lib/cached.ts';
import { nameOf } from '../../shell/os/paths.ts';
import { BUILT_IN } from './built-in-values.ts';
import { repositoryOf } from './image-places.ts';
import { mapPlaces } from './json-places.ts';
import { PRINTED_WORDS, STACK_FIELDS } from './known-fields.ts';
import { holds, localValuesIn, rootOf, withoutLocals } from './local-values.ts';
import { isMadeUp, stickyCookiesIn } from './made-up-values.ts';
import { type FindOccurrences, printedOccurrences, wholeOccurrences } from './occurrences.ts';
import { type Holder, type Place, type Rewrite, withEdits } from './place.ts';
import { collectInto, keyOf, opener, type Placed } from './places-inside.ts';
import { type Published, publishedIn } from './published-values.ts';
import { type Found, mapUrlPasswords, type Reach, type Repeated, repetitionsOf } from './repetitions.ts';
import { isFilledFrom } from './templates.ts';

export interface Options {
  /** JSON that came from someone else, such as a lesson or a lab sheet. Its values may leave. */
  published?: unknown;
  /** The built-in values, while they are being generated. */
  builtIn?: Published;
  /** Values that the simulation or an import has made up. */
  madeUp?: readonly string[];
  /** Further names of the cluster. */
  names?: Iterable<string>;
  /** The objects are those of a real swarm, where a password of the lessons is a real one, and configs stay hidden. */
  isReal?: boolean;
  /** Says whether the value of a variable, label or option may leave because of its key. */
  isShown?(key: string): boolean;
  /** A variable of an env file stays private even if it was filled into a name or a path. */
  hidesFilledNames?: boolean;
}

/** Returns what stands in for a value. `spelling` is the text that it replaces. */
export type StandIn = (value: string, spelling: string) => string;

export interface PrivateValue extends Found {
  /** Where it was first seen. */
  holder: Holder;
  /** The variable of an env file that it is the value of. */
  variable?: string;
}

const PLACEHOLDER = /^((# |-- )?[Pp]laceholder(\d*|-[a-z]+)|•+[a-f\d]*)$/;
/** Saved work leaves out the example files that are unchanged. */
const EXAMPLE_PATHS = ['examples', ...Object.keys(exampleFiles).flatMap((path) => path.split('/'))];
const NOTHING: ReadonlySet<string> = new Set();
const URL_PASSWORD: Place = { kind: 'secret', holder: { kind: 'password', name: 'URL' } };
const GENERATED: Published = {
  values: new Set(BUILT_IN.values),
  secrets: new Set(BUILT_IN.secrets),
  words: new Set(BUILT_IN.words),
};

const isValue = ({ kind }: Place): boolean => kind === 'value' || kind === 'secret' || kind === 'quote';
const isName = ({ kind }: Place): boolean => kind === 'name' || kind === 'own-name';

export class PrivateValues {
  /** By their texts, without the blanks around them. */
  readonly found = new Map<string, PrivateValue>();
  /** Each text of the material, with images, files and lines as wholes. */
  readonly places: Placed[] = [];
  readonly #options: Options;
  readonly #published: readonly Published[];
  readonly #madeUp: ReadonlySet<string>;
  readonly #open: (leaf: Rewrite) => Rewrite;
  /** A value that equals one of these may leave. */
  readonly #names: Set<string>;
  /** The words that leave anyway, as parts of names, ports and constraints. */
  readonly #words = new Set(EXAMPLE_PATHS);
  /** The names that a stack file spells out. */
  readonly #written = new Set<string>();
  /** The private values that names hold. */
  #local: readonly string[] = [];
  /** The values that have no references, private or not. */
  readonly #plain: Placed[] = [];

  /** `material` is saved work, objects of the Engine API, or a list of such things. */
  constructor(material: unknown, options: Options = {}) {
    const { isReal, published, names = [], builtIn = GENERATED } = options;
    this.#options = options;
    this.#published = isReal ? [] : published ? [builtIn, publishedIn(published)] : [builtIn];
    this.#names = new Set([...names, 'localhost', '127.0.0.1']);
    mapPlaces(material, collectInto(this.places), { isReal });
    this.#madeUp = new Set([...(options.madeUp ?? []), ...stickyCookiesIn(this.places)]);
    this.#open = opener(this.places, { isReal, isKnown: (word) => this.#isNameInLine(word) });
    // A request knows best what a value is called, and a line is judged by the names of all the rest.
    const leaves: Placed[] = [];
    const collect = this.#open(collectInto(leaves));
    const openAll = (isNext: (kind: Place['kind']) => boolean): Placed[] => {
      const done = leaves.length;
      for (const [text, place] of this.places) if (isNext(place.kind)) collect(text, place);
      return leaves.slice(done);
    };
    const ofRequests = openAll((kind) => kind !== 'file' && kind !== 'line');
    const ofFiles = openAll((kind) => kind === 'file');
    for (const [text, { kind }] of ofFiles) if (kind === 'name' || kind === 'own-name') this.#written.add(text);
    const named = [...ofRequests, ...ofFiles, ...this.places];
    if (!options.hidesFilledNames)
      this.#local = localValuesIn(named, this.#written).filter((value) => {
        const part = value.slice(rootOf(value).length);
        return part.length >= 3 && !this.#leaves(value, { kind: 'value' }) && !this.#isPrintedAnyway(part);
      });
    this.#learnNames(named.filter(([text]) => !this.#local.some((value) => holds(text, value))));
    openAll((kind) => kind === 'line');
    const variables = new Set(leaves.flatMap(([, { holder }]) => (holder?.kind === 'variable' ? holder.name : [])));
    for (const [text, { isPassedOn }] of leaves) if (isPassedOn && variables.has(text)) this.#names.add(text);
    const values = leaves.filter(([, place]) => isValue(place));
    for (const [text, place] of values)
      if (!place.pieces && !place.isPartOfFile) this.#plain.push([text.trim(), place]);
    for (const [text, place] of values) this.#learn(text, place);
    for (const [text, { isQuote }] of [...this.found])
      if (!isQuote)
        mapUrlPasswords(text, (password) => {
          this.#learn(password, URL_PASSWORD);
          return password;
        });
  }

  /** Returns a copy of a JSON value without private values, except the `included` ones. */
  mask<Value>(value: Value, standIn: StandIn, included = NOTHING): Value {
    return mapPlaces(value, this.rewriter(standIn, included), this.#options);
  }

  /** Lists the private values of a part of the material, also those inside others. */
  listedIn(part: unknown): string[] {
    const used = new Set<string>();
    const note: Rewrite = (text, place) => {
      if (isName(place)) for (const value of this.#local) if (holds(text, value)) used.add(value);
      if (!isValue(place) || place.kind === 'quote') return text;
      const value = this.#valueOf(text, place);
      place.inside?.(note);
      if (this.#leaves(value, place)) return text;
      used.add(value);
      mapUrlPasswords(text, (password) => note(password, URL_PASSWORD));
      return text;
    };
    mapPlaces(part, this.#open(note), this.#options);
    return [...used].filter((value) => this.found.has(value));
  }

  /** Returns a function that masks one text. */
  rewriter(plainStandIn: StandIn, included = NOTHING): Rewrite {
    const local = this.#local.filter((value) => !included.has(value));
    const standIn: StandIn = (value, spelling) =>
      (local.includes(value) ? rootOf(spelling) : '') + plainStandIn(value, spelling);
    const finders = new Map<Reach, FindOccurrences<Repeated>>();
    const finderFor = (reach: Reach): FindOccurrences<Repeated> => {
      const hidden = [...this.found].filter(([value]) => !included.has(value));
      const repeated = repetitionsOf(hidden, reach, (word) => this.#isPrintedAnyway(word));
      return (reach === 'whole' ? wholeOccurrences : printedOccurrences)(repeated);
    };
    const without = (text: string, reach: Reach): string => {
      const edits = cached(
        finders,
        reach,
        finderFor,
      )(text).map(({ from, to, value: { value, skip } }) => ({
        from: from + skip,
        to,
        text: standIn(value, text.slice(from + skip, to)),
      }));
      return withEdits(text, edits);
    };
    const leaf: Rewrite = (text, place) => {
      if (place.kind === 'typed') return without(text, 'whole');
      if (place.kind === 'echo') return without(text, 'words');
      if (place.kind === 'prose')
        return without(text, 'printed').replace(/“[^”]*”|„[^“]*“/g, (quoted) => without(quoted, 'words'));
      if (!isValue(place)) return text;
      const value = this.#valueOf(text, place);
      const isShown = place.kind === 'value' && place.key !== undefined && this.#options.isShown?.(place.key);
      if (this.#leaves(value, place) && !isShown) return place.inside?.(leaf) ?? text;
      if (!isShown && !included.has(value))
        return place.isNote && place.isSuccessful
          ? ''
          : text.replace(text.trim(), (spelling) => standIn(value, spelling));
      const inner = mapUrlPasswords(place.inside?.(leaf) ?? text, (password) =>
        password === value ? password : leaf(password, URL_PASSWORD),
      );
      return without(inner, 'whole');
    };
    const rewrite = this.#open(leaf);
    // Every host has a copy of each file. A watcher sees new lines of logs for ever, so output is not kept.
    const done = new Map<string, string>();
    return (text, place) => {
      if (isName(place)) return withoutLocals(text, local, (value) => plainStandIn(value, value));
      if (place.kind === 'echo' && this.#options.isReal) return leaf(text, place);
      return cached(done, keyOf(text, place), () => rewrite(text, place));
    };
  }

  #learnNames(places: readonly Placed[]): void {
    for (const [text, { kind, isFilledIn }] of places) {
      if (kind === 'own-name' || (isFilledIn && !this.#options.hidesFilledNames)) this.#names.add(text);
      if (kind === 'name' || kind === 'own-name')
        for (const word of [...text.split(/[\s=!,]+/), ...text.split('/')]) this.#words.add(word);
    }
    for (const [text, { kind, key = '' }] of this.places) {
      if (kind === 'file') for (const part of [key, ...key.split('/')]) this.#words.add(part);
      if (kind === 'image' && this.#open(() => '')(text, { kind }) === text)
        for (const word of [text.replace(/@.*/, ''), repositoryOf(text)]) this.#words.add(word);
    }
  }

  #learn(text: string, place: Place): void {
    const value = this.#valueOf(text, place);
    if (this.#leaves(value, place)) return;
    const { kind, key, holder = { kind: 'setting', name: '' } } = place;
    if (key !== undefined && kind === 'value' && this.#options.isShown?.(key)) return;
    const isQuote = kind === 'quote';
    const fresh = (): PrivateValue => ({
      holder,
      isQuote,
      isSecret: false,
      isFile: holder.kind === 'file',
      keys: new Set(),
    });
    const known = cached(this.found, value, fresh);
    if (known.isQuote && !isQuote) Object.assign(known, fresh());
    known.isSecret ||= kind === 'secret';
    if (key !== undefined) known.keys.add(key);
    if (place.isInEnvFile && key !== undefined) known.variable ??= key;
  }

  /** A template is judged as the value that it was filled in to, and a part of a file as that file. */
  #valueOf(given: string, { pieces, isPartOfFile, key, holder }: Place): string {
    const text = given.trim();
    if (!pieces && !isPartOfFile) return text;
    const isWhole = ([whole, place]: Placed): boolean => {
      if (pieces) return (holder?.kind === 'file' || place.key === key) && isFilledFrom(whole, pieces);
      return nameOf(`/${place.holder?.name}`) === nameOf(`/${holder?.name}`) && whole.includes(text);
    };
    if (!pieces && (this.#isPublished(text) || this.#plain.some(([whole]) => whole === text))) return text;
    return this.#plain.find(isWhole)?.[0] ?? text;
  }

  /** Says whether a value leaves by itself. */
  #leaves(value: string, { kind, isFilledIn, isReference }: Place): boolean {
    if (value === '' || PLACEHOLDER.test(value)) return true;
    if (isFilledIn && this.#options.hidesFilledNames) return this.#written.has(value);
    if ((kind === 'quote' || isReference) && this.#isNameInLine(value)) return true;
    if (this.#isName(value)) return kind !== 'secret' || this.#published.some(({ secrets }) => secrets.has(value));
    if (this.#options.isReal) return false;
    return this.#isPublished(value) || this.#madeUp.has(value) || isMadeUp(value, (word) => this.#isName(word));
  }

  #isPublished(value: string): boolean {
    return this.#published.some(({ values }) => values.has(value));
  }

  /** Swarm's DNS adds to a service's name, a client adds a port, and a secret is mounted under its name. */
  #isName(text: string): boolean {
    return this.#names.has(text) || this.#names.has(text.replace(/^tasks\.|^\/run\/secrets\/|:\d{1,5}$/g, ''));
  }

  #isNameInLine(word: string): boolean {
    const isPath = word.includes('/') && word.split('/').every((part) => /^[.~]*$/.test(part) || this.#words.has(part));
    return (
      this.#isName(word) ||
      this.#words.has(word) ||
      isPath ||
      /^(\d{1,3}|[.~-]+)$/.test(word) ||
      this.#published.some(({ words }) => words.has(word))
    );
  }

  #isPrintedAnyway(word: string): boolean {
    if (this.#options.hidesFilledNames && this.found.get(word)?.variable !== undefined && !this.#written.has(word))
      return PRINTED_WORDS.has(word);
    const plain = word.toLowerCase();
    return this.#isNameInLine(word) || this.#isPublished(word) || PRINTED_WORDS.has(plain) || STACK_FIELDS.has(plain);
  }
}
