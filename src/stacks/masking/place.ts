/** A text's place alone says whether it is a value. See README.md. */
import { decodeBase64Text, encodeBase64, utf8Bytes } from '../../lib/base64.ts';
import type { SharedItem } from '../../protocol/import.ts';

/**
 * - `value`: a whole unit of the user's own.
 * - `secret`: a value that does not leave for equalling a name.
 * - `quote`: a part of a value that a program may repeat. It is replaced, but not listed.
 * - `name`: it is no value, as a port, an id or a constraint is not.
 * - `own-name`: the name of something in the cluster. A value that equals it may leave.
 * - `typed`: it has no value of its own, but may repeat a whole one.
 * - `echo`: what a program has printed. It may also repeat parts of a value.
 * - `prose`: the product's own sentences, which repeat single words of a value only in quotation marks.
 * - `image`, `file`, `line`: these have places inside them.
 */
export type PlaceKind =
  'value' | 'secret' | 'quote' | 'name' | 'own-name' | 'typed' | 'echo' | 'prose' | 'image' | 'file' | 'line';

/** The name by which the user knows a value. */
export type Holder = Pick<SharedItem, 'kind' | 'name'>;

export interface Place {
  kind: PlaceKind;
  holder?: Holder | undefined;
  /** The variable, label or option that the text is assigned to, or the path of a file. */
  key?: string | undefined;
  /** The text has references to variables. These are the literal pieces between them. */
  pieces?: readonly string[] | undefined;
  /** The text is in an env file. */
  isInEnvFile?: boolean;
  /** The text is only a part of the file that holds it. */
  isPartOfFile?: boolean;
  /** The text is filled into a name of a stack file. */
  isFilledIn?: boolean;
  /** It is filled only into host names, addresses and paths, which say where the stack runs. */
  isLocal?: boolean;
  /** The text has no `=`. It is a name if a variable is set under it. */
  isPassedOn?: boolean;
  /** The text should name something. It leaves if it does, or if a built-in command has that word. */
  isReference?: boolean;
  /** Arguments follow an image. */
  isFollowed?: boolean;
  /** A line has led to a successful request or fault. */
  isSuccessful?: boolean;
  /** The line is in a note. If it is private and has succeeded, it is emptied, so that its requests stand for it. */
  isNote?: boolean;
  /** Returns the text with the places inside it rewritten, for when the value itself leaves. */
  inside?(rewrite: Rewrite): string;
}

export type Rewrite = (text: string, place: Place) => string;

/** A part of a text, and what takes its place. */
export interface Edit {
  from: number;
  to: number;
  text: string;
}

/** An edit that overlaps an earlier one is skipped. */
export function withEdits(text: string, edits: readonly Edit[]): string {
  let [result, done] = ['', 0];
  for (const edit of edits.toSorted((a, b) => a.from - b.from || b.to - a.to)) {
    if (edit.from < done) continue;
    result += text.slice(done, edit.from) + edit.text;
    done = edit.to;
  }
  return result + text.slice(done);
}

/** Spells `masked` where `written` has spelled `text`, in the same quotes if no escape is in the way. */
export function respelled(written: string, text: string, masked: string, quote: (text: string) => string): string {
  if (masked === text) return written;
  const at = written.indexOf(text);
  return at < 0 ? quote(masked) : written.slice(0, at) + masked + written.slice(at + text.length);
}

/** Docker sets these itself, to names and ids. */
const DOCKERS_OWN = /^com\.docker\.(stack\.namespace$|swarm\.|compose\.|network\.)/;

/** Returns the place of the value of a variable, label or option. */
export function settingPlace(kind: 'variable' | 'setting', key: string): Place {
  if (key === 'com.docker.stack.image') return { kind: 'image' };
  return DOCKERS_OWN.test(key) ? { kind: 'name' } : { kind: 'value', key, holder: { kind, name: key } };
}

/** Splits `NAME=value`. Returns null for any other text, such as base64 with its padding. */
export function splitSetting(text: string): [key: string, value: string] | null {
  const [, key, value] = /^([^=\s]+)=(?!=+$)(.*)$/s.exec(text) ?? [];
  return key === undefined ? null : [key, value!];
}

export const INPUT: Place = { kind: 'value', holder: { kind: 'input', name: 'input' } };
/** What is typed at a silent prompt. */
export const SILENT_INPUT: Place = { ...INPUT, kind: 'secret' };
export const REFERENCE: Place = { kind: 'value', holder: { kind: 'word', name: 'unknown name' }, isReference: true };

export const loginPlace = (kind: 'user' | 'password', server: string): Place => ({
  kind: 'secret',
  holder: { kind, name: server },
});

/** Rewrites a client's `host` or `host:port`. */
export const mapHost = (text: string, rewrite: Rewrite): string =>
  text.replace(/^.+?(?=(:\d+)?$)/s, (host) => rewrite(host, REFERENCE));

/** Rewrites both parts of `user:password`. A text without a colon is a password. */
export function mapLogin(login: string, rewrite: Rewrite, server = 'a server'): string {
  const start = login.indexOf(':') + 1;
  const user = start > 0 ? `${rewrite(login.slice(0, start - 1), loginPlace('user', server))}:` : '';
  return user + rewrite(login.slice(start), loginPlace('password', server));
}

/** The same for a login in base64. */
export function mapEncodedLogin(encoded: string, rewrite: Rewrite, server: string): string {
  const login = decodeBase64Text(encoded);
  const masked = mapLogin(login, rewrite, server);
  return masked === login ? encoded : encodeBase64(utf8Bytes(masked));
}
