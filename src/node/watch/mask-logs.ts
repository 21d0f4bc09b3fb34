/**
 * Masks the output of `/services/{id}/logs` and `/tasks/{id}/logs`. The daemon writes a timestamp and details before each
 * message. Their text is predictable, so a mask in them would both break the client and spell out the password.
 */
import { unescape as decode } from 'node:querystring';
import { hiddenValues, MASK, mask, maskLine, mentionsCredential } from './mask-credentials.ts';

const TIMESTAMP = /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d) /;
const DETAILS = /^[^\s,=]+=[^\s,]*(?:,[^\s,=]+=[^\s,]*)*(?= )/;
const ORIGIN = /^com\.docker\.swarm\.(node|service|task)\.id$/;
/** A value that ordinary text may contain by chance: a word or a short number. */
const ORDINARY = /^(?:[A-Za-z]{1,12}|\d{1,6})$/;
/** A word, name, path or number, without the punctuation around it. */
const TERM = /\w+(?:[./-]+\w+)*/g;

/** `owner` is the service or task, and `query` is that of the request. Returns a function for whole lines. */
export function createLogMask(owner: unknown, query: Readonly<Record<string, string>> = {}): (text: string) => string {
  const maskMessage = createMessageMask(owner);
  const maskLogLine = (line: string): string => {
    const stamp = (isSet(query.timestamps) && TIMESTAMP.exec(line)?.[0]) || '';
    const details = (isSet(query.details) && DETAILS.exec(line.slice(stamp.length))?.[0]) || '';
    const message = line.slice(stamp.length + details.length);
    return stamp + (details && maskDetails(details, maskMessage)) + maskMessage(message);
  };
  return (text) => text.replace(/[^\n]+/g, maskLogLine);
}

/** Reads a boolean query parameter as the daemon does. */
const isSet = (value = ''): boolean => !['', '0', 'no', 'false', 'none'].includes(value.trim().toLowerCase());

/** `--log-opt env=...` and `labels=...` add pairs to the details, whose values may be credentials. */
function maskDetails(details: string, maskMessage: (message: string) => string): string {
  const pairs = details.split(',').map((pair) => {
    const name = pair.slice(0, pair.indexOf('='));
    if (ORIGIN.test(name)) return pair;
    const value = decode(pair.slice(name.length + 1).replaceAll('+', ' '));
    const shown = maskMessage(mask(value, decode(name)) as string);
    return shown === value ? pair : `${name}=${encodeURIComponent(shown)}`;
  });
  return pairs.join(',');
}

/**
 * A distinctive value is masked wherever it occurs. An ordinary word is not, because `/••••••-entrypoint.sh` tells the
 * reader the word. It is masked where it stands alone, and in a line that mentions a credential, so is every term that
 * contains it. If it is also the visible name of the image, service or user, it is masked only just after such a mention.
 */
function createMessageMask(owner: unknown): (message: string) => string {
  const values = hiddenValues(owner);
  const distinctive = values.filter((value) => !ORDINARY.test(value)).flatMap(linesOf);
  const words = values.filter((value) => ORDINARY.test(value));
  const visible = new Set(visibleNames(mask(owner)));
  const privateWords = words.filter((word) => !visible.has(word));
  return (message) => {
    const isSuspect = mentionsCredential(message);
    let before = ['', ''];
    // Names go first: a masked `password` could no longer mark the value after it.
    return maskLine(message, distinctive).replace(TERM, (term) => {
      const isInTerm = (word: string): boolean => term.includes(word);
      const isHidden =
        (isSuspect ? privateWords.some(isInTerm) : privateWords.includes(term)) ||
        (words.some(isInTerm) && before.some(mentionsCredential));
      before = [before[1]!, term];
      return isHidden ? MASK : term;
    });
  };
}

/** A value of several lines, such as a private key, is logged line by line. */
const linesOf = (value: string): string[] =>
  value.includes('\n') ? value.split(/\r?\n/).filter((line) => line.trim().length >= 4) : [value];

/** Returns the names of the service, its image and its user, and the values of its visible variables. */
function visibleNames(value: unknown, key = ''): string[] {
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).flatMap(([name, part]) => visibleNames(part, Array.isArray(value) ? key : name));
  if (typeof value !== 'string') return [];
  if (key === 'Image') return [value.replace(/^.*\//, '').replace(/[:@].*$/, '')];
  if (key === 'Env') return [value.slice(value.indexOf('=') + 1)];
  return key === 'Name' || key === 'User' ? [value] : [];
}
