/**
 * Masks the output of `/services/{id}/logs` and `/tasks/{id}/logs`. The daemon writes a timestamp and details before each
 * message. Their text is predictable, so a mask in them would both break the client and spell out the password.
 */
import { unescape as decode } from 'node:querystring';
import { type Rewrite, settingPlace } from '../../stacks/masking/place.ts';
import { placeholderFor, valuesIn } from './mask-objects.ts';

const TIMESTAMP = /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d) /;
const DETAILS = /^[^\s,=]+=[^\s,]*(?:,[^\s,=]+=[^\s,]*)*(?= )/;
const ORIGIN = /^com\.docker\.swarm\.(node|service|task)\.id$/;

/** `sources` are the objects whose values the log may repeat. Returns a function for whole lines. */
export function createLogMask(
  sources: unknown,
  query: Readonly<Record<string, string>> = {},
  names: Iterable<string> = [],
): (text: string) => string {
  const rewrite = valuesIn(sources, names).rewriter(placeholderFor);
  const maskLogLine = (line: string): string => {
    const stamp = (isSet(query.timestamps) && TIMESTAMP.exec(line)?.[0]) || '';
    const details = (isSet(query.details) && DETAILS.exec(line.slice(stamp.length))?.[0]) || '';
    const message = line.slice(stamp.length + details.length);
    return stamp + (details && maskDetails(details, rewrite)) + rewrite(message, { kind: 'echo' });
  };
  return (text) => text.replace(/[^\n]+/g, maskLogLine);
}

/** Reads a boolean query parameter as the daemon does. */
const isSet = (value = ''): boolean => !['', '0', 'no', 'false', 'none'].includes(value.trim().toLowerCase());

/** `--log-opt env=...` and `labels=...` add pairs to the details, whose values may be private. */
function maskDetails(details: string, rewrite: Rewrite): string {
  const pairs = details.split(',').map((pair) => {
    const name = pair.slice(0, pair.indexOf('='));
    if (ORIGIN.test(name)) return pair;
    const value = decode(pair.slice(name.length + 1).replaceAll('+', ' '));
    const shown = rewrite(value, settingPlace('setting', decode(name)));
    return shown === value ? pair : `${name}=${encodeURIComponent(shown)}`;
  });
  return pairs.join(',');
}
