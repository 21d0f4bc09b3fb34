/** A text's place says how strictly its words are judged. See README.md. */
import type { SharedItem } from '../../protocol/import.ts';

/**
 * - `secret`: all of it is private.
 * - `value`: a variable, argument, label or option. Each word is private unless it is plainly harmless.
 * - `line`: a typed line, or a node's label. A short word with a number is harmless too, such as `rack-2`, and so is
 *   an identifier that stands where only a name can.
 * - `text`: a configuration, a page or a comment. Like `line`, with the long words of prose.
 * - `code`: like `text`, with every identifier outside its strings and comments.
 * - `syntax`: it has a well-known form, such as a Traefik rule. All identifiers and long words are harmless.
 * - `log`: what a real container has printed. Like `syntax`, with the ids of containers.
 * - `output`: what Docker has printed. Like `syntax`, with all ids.
 * - `echo`: it has no values of its own, but may repeat one.
 * - `name`: a name, image, port or path of the cluster. Its words are harmless wherever they occur.
 * - `file`: the places in it depend on what kind of file it is.
 */
export type PlaceKind =
  'secret' | 'value' | 'line' | 'text' | 'code' | 'syntax' | 'log' | 'output' | 'echo' | 'name' | 'file';

/** The name by which the user knows a value. */
export interface Holder {
  kind: SharedItem['kind'];
  name: string;
}

export interface Place {
  kind: PlaceKind;
  /** The name that the text is assigned to, or the path of a file. */
  name?: string;
  /** The arguments that precede an argument. */
  before?: string;
  holder?: Holder | undefined;
  /** The text is in a stack file, where `$NAME` is filled in and `$$` is one `$`. */
  isTemplate?: boolean;
  /** The text is in an env file or the environment. */
  isUnpublished?: boolean;
  /** The text is a password that Docker took for a name, so it is replaced in names too. */
  isMisplaced?: boolean;
}

export type Rewrite = (text: string, place: Place) => string;

/** A private part of a text. */
export interface Span {
  from: number;
  to: number;
  /** The value, if the text spells it differently. */
  value?: string;
  /** Returns what stands in the text for a placeholder, if that is not the placeholder itself. */
  encode?(placeholder: string): string;
}
