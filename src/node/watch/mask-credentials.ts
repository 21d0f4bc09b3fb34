/**
 * Masks values that look like credentials, so that they never leave the server: in the environments, arguments and
 * labels of services and containers, in join tokens, config contents and log lines. An update sends the whole service
 * back, so its masked values are restored from a fresh read.
 */
import { CONNECTION_PASSWORDS, SECRET_NAME } from '../../lib/credential-names.ts';

/** Stands for a hidden value. */
export const MASK = '••••••';

/** `postgres://user:word@host`. */
const SECRET_IN_ADDRESS = /(:\/\/[^\s:/@]*:)[^\s@]+(@)/g;
/** Matches `password=word` and `"password": "word"`. Groups: name, separator, quotation mark, value. */
const NAMED_IN_TEXT = /([\w.-]+)(["']?\s*[=:]\s*)(["']?)([^\s"',;&)\]}]+)/g;
/** Credentials that are recognised by their form: Authorization values and swarm tokens. */
const TOKEN_IN_TEXT = /\b(Bearer |Basic |SWMTKN-|SWMKEY-)[\w.~+/=-]{8,}/g;
/** A shorter value is masked only next to its name, because such strings occur all over ordinary text. */
const LEAST_KNOWN = 4;
/** `--password=word`. */
const OPTION = /^(--?[\w-]+=)(.*)$/s;

/** `-Dmail.pw=word`, also among other options. */
const PROPERTY = /(?<![\w-])(-D([\w.-]+)=)("[^"]*"|'[^']*'|\S+)/g;

const maskAddresses = (text: string): string =>
  CONNECTION_PASSWORDS.reduce((rest, form) => rest.replace(form, MASK), text.replace(SECRET_IN_ADDRESS, `$1${MASK}$2`));

/** Returns a copy of the JSON with credentials masked. */
export function mask(value: unknown, key = ''): unknown {
  if (typeof value === 'string') return maskText(value, key);
  if (Array.isArray(value)) return maskList(value, key);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, mask(part, name)]));
}

/** Masks a log line: anything that looks like a credential, and the values in `known`. */
export function maskLine(line: string, known: readonly string[] = []): string {
  const text = known.reduce((rest, value) => rest.replaceAll(value, MASK), line);
  return maskAddresses(text)
    .replace(TOKEN_IN_TEXT, `$1${MASK}`)
    .replace(NAMED_IN_TEXT, (whole, name: string, between: string, quote: string) =>
      SECRET_NAME.test(name) ? `${name}${between}${quote}${MASK}` : whole,
    );
}

/** Whether a text has a word such as "password" or "token". */
export const mentionsCredential = (text: string): boolean => SECRET_NAME.test(text);

/** Returns the values that `mask` would hide, longest first. Programs also write them to their logs. */
export function hiddenValues(value: unknown): string[] {
  const found = new Set<string>();
  collect(value, mask(value), found);
  return [...found].filter(({ length }) => length >= LEAST_KNOWN).sort((a, b) => b.length - a.length);
}

function collect(original: unknown, shown: unknown, found: Set<string>): void {
  if (typeof original === 'string' && typeof shown === 'string') {
    const [before = '', ...after] = shown.split(MASK);
    if (after.length === 0) return;
    // With several masked values (a list of URLs), each ends where the unmasked text resumes.
    let from = before.length;
    for (const part of after) {
      const to = part === '' ? original.length : original.indexOf(part, from);
      found.add(original.slice(from, to));
      from = to + part.length;
    }
  } else if (typeof original === 'object' && original !== null && typeof shown === 'object' && shown !== null)
    for (const [key, part] of Object.entries(original)) collect(part, (shown as Record<string, unknown>)[key], found);
}

/** Replaces masked values with those of `original`. Returns null if one has no counterpart any more. */
export function unmask(value: unknown, original: unknown, key = ''): { value: unknown } | null {
  if (typeof value === 'string') {
    if (!value.includes(MASK)) return { value };
    return typeof original === 'string' && maskText(original, key) === value ? { value: original } : null;
  }
  if (Array.isArray(value)) {
    const before: unknown[] = Array.isArray(original) ? original : [];
    const hidden = maskList(before, key);
    const parts = value.map((part, index) => {
      if (typeof part !== 'string' || !part.includes(MASK)) return unmask(part, before[index], key);
      const at = hidden[index] === part ? index : hidden.indexOf(part);
      return at < 0 ? null : { value: before[at] };
    });
    return parts.includes(null) ? null : { value: parts.map((part) => part!.value) };
  }
  if (typeof value !== 'object' || value === null) return { value };
  const before = (typeof original === 'object' && original !== null ? original : {}) as Record<string, unknown>;
  const entries: [string, unknown][] = [];
  for (const [name, part] of Object.entries(value)) {
    const shown = unmask(part, Object.hasOwn(before, name) ? before[name] : undefined, name);
    if (shown === null) return null;
    entries.push([name, shown.value]);
  }
  return { value: Object.fromEntries(entries) };
}

/** In an argument list, an option's value may be the item after its name. */
function maskList(values: readonly unknown[], key: string): unknown[] {
  return values.map((value, index) => {
    const before = values[index - 1];
    const isValue = typeof before === 'string' && /^--?[\w-]+$/.test(before) && SECRET_NAME.test(before);
    return isValue && typeof value === 'string' && !value.startsWith('-') ? MASK : mask(value, key);
  });
}

function maskText(value: string, key: string): string {
  if (key === 'Worker' || key === 'Manager') return value.startsWith('SWMTKN-') ? MASK : value;
  if (key === 'Data' && value !== '') return MASK;
  const variable = /^([A-Za-z_][\w.-]*)=(.*)$/s.exec(value);
  if (variable && SECRET_NAME.test(variable[1]!)) return variable[2] === '' ? value : `${variable[1]}=${MASK}`;
  const option = OPTION.exec(value);
  if (option && SECRET_NAME.test(option[1]!.replace(/=$/, ''))) return `${option[1]}${MASK}`;
  // A label or map entry whose name marks it as secret.
  if (SECRET_NAME.test(key) && !/^(SecretID|SecretName|Secrets|ConfigName)$/.test(key) && value !== '') return MASK;
  return maskAddresses(value).replace(PROPERTY, (whole, start: string, name: string) =>
    SECRET_NAME.test(name) ? start + MASK : whole,
  );
}
