/** A text's place alone says whether it is structure or the user's text. See README.md. */
import type { Holder } from '../../protocol/text-kinds.ts';

/**
 * - `name`: structure. It is a fixed word, a number, or a name that fits Docker's grammar for its place.
 * - `own-name`: the name that an object is given.
 * - `value`, `secret`, `file`, `line`: the user's text, as a whole.
 * - `image`: a name if it can have been pulled, and otherwise a value.
 * - `mention`: Docker has not accepted it as a name, so it is one only if all its words are known from elsewhere.
 * - `refusal`: a refused request or an error as a whole. It is withheld with any of its parts.
 * - `quote`: a part of a value that a program may repeat. It is replaced, but not listed.
 * - `chosen`: a text that leaves, and may repeat a whole value.
 * - `shown`: output that the user sees whole before it leaves. It may repeat parts of a value, but keeps their commands.
 * - `echo`: what a program has printed. It may also repeat parts of a value.
 * - `prose`: the product's own sentences, which repeat single words of a value only in quotation marks.
 */
export type PlaceKind =
  | 'name'
  | 'own-name'
  | 'value'
  | 'secret'
  | 'file'
  | 'line'
  | 'image'
  | 'mention'
  | 'refusal'
  | 'quote'
  | 'chosen'
  | 'shown'
  | 'echo'
  | 'prose';

export interface Place {
  kind: PlaceKind;
  holder?: Holder | undefined;
  /** The command, request or error that the text is a part of. The user chooses for all of it. */
  whole?: string | undefined;
  /** The variable, label or option that the text is assigned to. */
  key?: string | undefined;
  /** The text is in an env file. */
  isInEnvFile?: boolean;
  /** Arguments follow an image. */
  isFollowed?: boolean;
}

export type Placed = readonly [text: string, place: Place];
export type Rewrite = (text: string, place: Place) => string;

export const NAME: Place = { kind: 'name' };
export const MENTION: Place = { kind: 'mention' };
export const ECHO: Place = { kind: 'echo' };

export const valuePlace = (kind: Holder['kind'], name = ''): Place => ({
  kind: kind === 'file' || kind === 'line' ? kind : ['secret', 'user', 'password'].includes(kind) ? 'secret' : 'value',
  holder: { kind, name },
});

export const isPlaceholder = (text: string): boolean =>
  /^((# |-- |\/)?[Pp]laceholder(\d*|-[a-z]+)|•+[a-f\d]*)$/.test(text.trim());

/** Docker sets these itself, to names and ids. */
const DOCKERS_OWN = /^com\.docker\.(stack\.namespace$|swarm\.|compose\.|network\.)/;

/** Returns the place of the value of a variable, label or option. */
export function settingPlace(kind: 'variable' | 'setting', key: string): Place {
  if (key === 'com.docker.stack.image') return { kind: 'image' };
  return DOCKERS_OWN.test(key) ? NAME : { ...valuePlace(kind, key), key };
}

/** Splits `NAME=value`. Returns null for any other text, such as base64 with its padding. */
export function splitSetting(text: string): [key: string, value: string] | null {
  const [, key, value] = /^([^=\s]+)=(?!=+$)(.*)$/s.exec(text) ?? [];
  return key === undefined ? null : [key, value!];
}

export const wordsOf = (text: string): string[] => text.match(/[\p{L}\p{N}]+/gu) ?? [];

/** Returns a rewrite that changes nothing, and lists each text once for each place that it has. */
export function collectInto(list: Placed[]): Rewrite {
  const seen = new Set<string>();
  return (text, place) => {
    if (seen.size < seen.add(keyOf(text, place)).size) list.push([text, place]);
    return text;
  };
}

const keyOf = (text: string, { kind, key, holder, whole, isFollowed }: Place): string =>
  [kind, key, holder?.kind, holder?.name, isFollowed, whole, text].join('\0');
