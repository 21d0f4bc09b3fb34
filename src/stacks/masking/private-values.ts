/**
 * Decides which values are private, for every exit and whatever their origin. README.md has the rules. It reads only
 * the JSON that is about to leave, so it also covers the work of earlier releases.
 */
import { exampleFiles } from '../../content/examples/example-files.ts';
import { cached } from '../../lib/cached.ts';
import { BUILT_IN_PASSWORDS, BUILT_IN_WORDS } from './built-in-words.ts';
import { credentialsIn, withoutPublicPem } from './credentials.ts';
import { ProjectFiles } from './file-places.ts';
import { isIdentifier, isPlainWord, privateWordsIn, wordsOf } from './harmless-words.ts';
import { mapPlaces, type Surroundings } from './json-places.ts';
import { madeUpValues } from './made-up-values.ts';
import {
  type FindOccurrences,
  occursIn,
  printedOccurrences,
  SHORTEST,
  spellingsOf,
  wholeOccurrences,
} from './occurrences.ts';
import type { Holder, Place, Rewrite, Span } from './place.ts';

export interface Options {
  /** JSON that came from someone else, such as a lesson or a lab sheet. What its texts print is harmless. */
  published?: unknown;
  /** Further names of the cluster. */
  names?: Iterable<string>;
  /** Texts that are known to be secrets. */
  secrets?: readonly string[];
  /** The objects are those of a real swarm, where a password of the lessons is a real one, and configs stay hidden. */
  isReal?: boolean;
  /** A variable of an env file stays private even if it was filled into a name or a path. */
  hidesFilledNames?: boolean;
}

/** Returns what stands in for a value, or the value itself to keep it. `spelling` is the text that it replaces. */
export type StandIn = (value: string, spelling: string) => string;

export interface PrivateValue {
  /** Where it was first seen. */
  holder: Holder | undefined;
  isCredential: boolean;
  /** The variable of an env file that it is the whole value of. */
  variable?: string;
}

const PLACEHOLDER = /^((# |-- )?placeholder(\d*|-[a-z]+)|•+[a-f\d]*)$/;
const builtInWords = new Set(BUILT_IN_WORDS.split(/\s+/));
const builtInFiles = new Set(Object.values(exampleFiles));
const builtInPasswords = new Set(BUILT_IN_PASSWORDS);
const HAS_OWN_VALUES: readonly Place['kind'][] = ['value', 'line', 'text', 'code', 'syntax', 'log', 'output'];
const IS_PRINTED: readonly Place['kind'][] = ['log', 'output', 'echo'];

const keyOf = (text: string, { kind, name = '', before = '', isTemplate = false }: Place): string =>
  `${kind}\0${name}\0${before}\0${isTemplate}\0${text}`;

function textsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

export class PrivateValues {
  /** In the order of their first occurrence. */
  readonly found = new Map<string, PrivateValue>();
  readonly files: ProjectFiles;
  /** Each text of the material that is in no file, or is a file. */
  readonly places: (readonly [text: string, place: Place])[] = [];
  /** The same, with the parts of each file in its place. */
  readonly parts: (readonly [text: string, place: Place])[] = [];
  readonly #options: Options;
  readonly #published: string;
  readonly #publishedWords: ReadonlySet<string>;
  readonly #names = new Set<string>();
  /** A label's key may define a name, as `traefik.http.middlewares.to-https.…` does. */
  readonly #nameParts = new Set<string>();
  readonly #misplaced = new Set<string>();
  readonly #spans = new Map<string, (Span & { isCredential: boolean })[]>();
  /** The value of each spelling, for the values that are also replaced outside the place where they were found. */
  readonly #repeated = new Map<string, string>();
  readonly #finders = new Map<string, FindOccurrences>();

  /** `material` is saved work, objects of the Engine API, or a list of such things. */
  constructor(material: unknown, options: Options = {}) {
    this.#options = options;
    mapPlaces(material, this.#surroundings('name'), collectInto(this.places));
    this.#published = textsIn([options.published, options.isReal ? [] : madeUpValues(this.places)]).join('\n');
    this.#publishedWords = new Set(wordsOf(this.#published));
    const texts = (kind: Place['kind']) => this.places.filter(([, place]) => place.kind === kind);
    this.files = new ProjectFiles(
      texts('file').map(([text, { name = '' }]) => [name, text]),
      [...texts('secret').map(([text]) => text), ...(options.secrets ?? [])],
    );
    const { parts } = this;
    const collect = this.#intoFiles(collectInto(parts));
    for (const [text, place] of this.places) collect(text, place);
    this.#learnNames(parts);
    for (const [text, place] of parts) this.#learn(text, place);
  }

  /** Finds the values of a text, so that they are also replaced where other texts repeat them. */
  #learn(text: string, place: Place): void {
    const spans = [...this.#ownSpans(text, place)];
    // A program may print one word of a long secret.
    if (place.kind === 'secret' && !this.#options.isReal && spans.length > 0 && /\s/.test(text.trim()))
      spans.push(...this.#ownSpans(text, { kind: 'text' }));
    for (const { value: whole, isCredential } of spans)
      for (const value of [whole!, ...(isCredential ? fragmentsOf(whole!) : [])]) {
        const known = cached(this.found, value, (): PrivateValue => ({ holder: place.holder, isCredential }));
        known.holder ??= place.holder;
        known.isCredential ||= isCredential;
        if (place.isUnpublished && place.holder && value === text) known.variable ??= place.holder.name;
        // In prose, the word after "password:" need not be one.
        if (!this.#isDistinctive(value) || (IS_PRINTED.includes(place.kind) && isPlainWord(value))) continue;
        for (const spelling of spellingsOf(value))
          if (spelling !== value || !this.#repeated.has(value)) this.#repeated.set(spelling, value);
        this.#finders.clear();
      }
  }

  /** Returns a copy of a JSON value without private values. With `echo`, texts of no known place are taken for output. */
  mask<Value>(value: Value, standIn: StandIn, otherwise: Surroundings['otherwise'] = 'name'): Value {
    return mapPlaces(value, this.#surroundings(otherwise), this.rewriter(standIn));
  }

  /** Returns a function that masks one text. */
  rewriter(standIn: StandIn): Rewrite {
    // Every host has a copy of each file.
    const done = new Map<string, string>();
    const inPlace = this.#intoFiles((text, place) => this.#replace(text, place, standIn));
    return (text, place) =>
      place.kind === 'log' ? inPlace(text, place) : cached(done, keyOf(text, place), () => inPlace(text, place));
  }

  #surroundings(otherwise: Surroundings['otherwise']): Surroundings {
    return { otherwise, configs: this.#options.isReal ? 'secret' : 'file' };
  }

  #intoFiles(rewrite: Rewrite): Rewrite {
    const inFile: Rewrite = (text, place) =>
      builtInFiles.has(text) ? text : this.files.mapPlaces(text, place, rewrite);
    return (text, place) => (place.kind === 'file' ? inFile(text, place) : rewrite(text, place));
  }

  #learnNames(parts: readonly (readonly [string, Place])[]): void {
    const add = (text: string): void => {
      for (const word of wordsOf(text)) {
        this.#names.add(word);
        for (const part of word.split('.')) this.#nameParts.add(part);
      }
    };
    for (const name of this.#options.names ?? []) add(name);
    const named = parts.filter(([, { kind }]) => kind === 'name');
    for (const [text, { isTemplate }] of named) add(isTemplate ? this.files.fill(text) : text);
    for (const [text, { isMisplaced }] of parts) if (isMisplaced) this.#misplaced.add(text);
    for (const text of this.#misplaced) for (const names of [this.#names, this.#nameParts]) names.delete(text);
    if (!this.#options.hidesFilledNames) return;
    const written = new Set(named.flatMap(([text, { isTemplate }]) => (isTemplate ? wordsOf(text) : [])));
    const templates = named.flatMap(([text, { isTemplate }]) =>
      isTemplate && text.includes('$') ? this.files.fill(text) : [],
    );
    for (const [text, { isUnpublished }] of parts)
      if (isUnpublished && !written.has(text) && templates.some((filled) => filled.includes(text)))
        for (const names of [this.#names, this.#nameParts]) names.delete(text);
  }

  readonly #isKnown = (word: string): boolean =>
    this.#names.has(word) ||
    this.#nameParts.has(word) ||
    builtInWords.has(word) ||
    this.#publishedWords.has(word) ||
    PLACEHOLDER.test(word) ||
    // The client adds to a capability's name.
    this.#names.has(`CAP_${word}`) ||
    // Swarm's DNS adds to a service's name.
    (word.startsWith('tasks.') && this.#names.has(word.slice('tasks.'.length)));

  /** The first rule. The simulated swarm's own tokens are among its names. */
  #isPublished(credential: string): boolean {
    if (PLACEHOLDER.test(credential)) return true;
    if (this.#options.isReal) return false;
    return (
      builtInPasswords.has(credential) ||
      // Code passes a password by its variable's name.
      (builtInWords.has(credential) && /^([a-z]+\d+|[A-Z]+(_[A-Z]+)+)$/.test(credential)) ||
      (/^SWM(TKN|KEY)-/.test(credential) && this.#names.has(credential)) ||
      occursIn(this.#published, credential)
    );
  }

  /** False for a password that is also a name, a command or a small number: the gaps elsewhere would give it away. */
  #isDistinctive(value: string): boolean {
    if (value.length < SHORTEST || /^\d{1,3}$/.test(value)) return false;
    if (this.#names.has(value)) return !isIdentifier(value);
    return this.#options.isReal === true || !builtInWords.has(value);
  }

  /** Applies the three rules to a text. */
  #ownSpans(original: string, place: Place): (Span & { isCredential: boolean })[] {
    const judge = () => {
      const text = withoutPublicPem(original);
      const valued = (span: Span, isCredential: boolean) => {
        const spelling = original.slice(span.from, span.to);
        return { value: place.isTemplate ? this.files.fill(spelling) : spelling, ...span, isCredential };
      };
      const credentials = credentialsIn(text, place).map((span) => valued(span, true));
      const words = HAS_OWN_VALUES.includes(place.kind) ? privateWordsIn(text, place.kind, this.#isKnown) : [];
      const isCovered = ({ from, to }: Span): boolean => credentials.some((one) => one.from < to && from < one.to);
      // What is left of a word around a credential is judged by itself.
      const rests = (span: Span): Span[] => {
        const end = Math.max(...credentials.filter(({ from }) => from < span.to).map(({ to }) => to));
        const start = Math.min(...credentials.filter(({ to }) => to > span.from).map(({ from }) => from));
        return [
          { from: span.from, to: start },
          { from: end, to: span.to },
        ].filter(({ from, to }) => from < to && privateWordsIn(text.slice(from, to), 'text', this.#isKnown).length > 0);
      };
      return [
        ...credentials.filter(({ value }) => !this.#isPublished(value)),
        ...words.flatMap((span) => (isCovered(span) ? rests(span) : span)).map((span) => valued(span, false)),
      ];
    };
    // A watcher sees new lines of logs for ever.
    return place.kind === 'log' ? judge() : cached(this.#spans, keyOf(original, place), judge);
  }

  #occurrences(text: string, { kind }: Place): Span[] {
    const way = kind === 'name' ? kind : IS_PRINTED.includes(kind) ? 'printed' : 'whole';
    const find = cached(this.#finders, way, () => {
      if (way !== 'name') return (way === 'printed' ? printedOccurrences : wholeOccurrences)(this.#repeated);
      // A name changes only for a password that was put into it.
      const isPassword = (value: string): boolean =>
        this.#misplaced.has(value) || (this.found.get(value)!.isCredential && !isIdentifier(value));
      return wholeOccurrences(new Map([...this.#repeated].filter(([, value]) => isPassword(value))));
    });
    return find(withoutPublicPem(text));
  }

  #replace(text: string, place: Place, standIn: StandIn): string {
    const own = this.#ownSpans(text, place).filter(({ value }) => place.kind !== 'echo' || this.found.has(value!));
    const spans = [...own, ...this.#occurrences(text, place)].sort((a, b) => a.from - b.from || b.to - a.to);
    let [result, done] = ['', 0];
    for (const { from, to, value: found, encode } of spans) {
      if (to <= done) continue;
      const spelling = text.slice(Math.max(from, done), to);
      const value = this.#repeated.get(found!) ?? found!;
      const shown = standIn(value, spelling);
      const encoded = encode && !this.#options.isReal ? encode(shown) : shown;
      result += text.slice(done, Math.max(from, done)) + (shown === value ? spelling : encoded);
      done = to;
    }
    return result + text.slice(done);
  }
}

/** A log prints a value line by line, and Docker takes the end of `k7$Zq64abc1` for the name of a variable. */
function fragmentsOf(credential: string): string[] {
  const lines = credential.split(/\s*\n\s*/).filter((line) => line.length >= 8 && !/[{};]$|^-----/.test(line));
  const pieces = credential.split(/[$*]/).filter((piece) => /^\w{6,}$/.test(piece) && !isIdentifier(piece));
  return [...lines, ...pieces].filter((fragment) => fragment !== credential);
}

/** Returns a rewrite that changes nothing, and lists each text once for each place that it has. */
function collectInto(list: (readonly [string, Place])[]): Rewrite {
  const seen = new Set<string>();
  return (text, place) => {
    const key = `${place.holder?.name}\0${keyOf(text, place)}`;
    if (!seen.has(key)) list.push([text, place]);
    seen.add(key);
    return text;
  };
}
