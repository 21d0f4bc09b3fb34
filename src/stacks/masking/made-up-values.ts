/** A value that the simulation itself has made up is nobody's secret. */
import { drawnValues } from '../../lib/drawn-values.ts';
import { archiveOfText } from '../../lib/tar-text.ts';
import { readPem } from '../../lib/tls/pem.ts';
import { COMMON_FILES } from '../../shell/os/memory-files.ts';
import type { Placed } from './place.ts';

/** The files of a manager's `/var/lib/docker/swarm`, which a backup holds. */
const SWARM_FILES = [
  /^encrypted swarm state, copy \S+$/,
  /^\[(,?\{"node_id":"[a-z\d]{25}","addr":"[\d.]+:\d+"\})*\]$/,
  /^\{"LocalAddr":"","RemoteAddr":"","ListenAddr":"0\.0\.0\.0:2377","AdvertiseAddr":"[\d.:]*"\}$/,
];
const COMMON = new Set(Object.values(COMMON_FILES).map((text) => text.trim()));
const STICKY_SETTING = /sticky\.cookie|dynamic-cookie-key/i;
/** A proxy's hash of a task's address, in a request's header and in curl's cookie jar. */
const STICKY_COOKIE = /^[\w-]+=[a-f\d]{16}$/;
const STICKY_JAR = /^# Netscape HTTP Cookie File\n(#.*\n|\n)*(.*\t[a-f\d]{16}(\n|$))*$/;

/** Returns the cookies that the proxies of a piece of work have made up. */
export function stickyCookiesIn(places: readonly Placed[]): string[] {
  if (!places.some(([text, { key = '' }]) => STICKY_SETTING.test(key) || STICKY_SETTING.test(text))) return [];
  return places.flatMap(([text, { kind, holder }]) =>
    (kind === 'file' ? STICKY_JAR.test(text) : holder?.name === 'Cookie' && STICKY_COOKIE.test(text))
      ? text.trim()
      : [],
  );
}

/** `isName` says whether a word is a name or address of the cluster. */
export function isMadeUp(value: string, isName: (word: string) => boolean): boolean {
  if (COMMON.has(value) || SWARM_FILES.some((file) => file.test(value)) || drawnValues().includes(value)) return true;
  const entries = value.endsWith('\0') ? archiveOfText(value)?.entries : undefined;
  if (entries)
    return entries.every(
      ({ path, text }) => text === null || path.endsWith('/swarm-root-ca.crt') || isMadeUp(text.trim(), isName),
    );
  // A host's `/etc/hosts`.
  if (value.startsWith('127.0.0.1'))
    return value
      .split(/\s+/)
      .every((word) => isName(word) || /^(127\.0\.[01]\.1|::1|localhost|ip6-[a-z]+)$/.test(word));
  if (!value.startsWith('-----BEGIN')) return false;
  // Only the simulated `openssl` writes blocks that can be read. A passphrase is the user's.
  const blocks = [
    ...readPem('CERTIFICATE', value),
    ...readPem('CERTIFICATE REQUEST', value),
    ...readPem('PRIVATE KEY', value).filter(({ fields }) => fields?.passphrase === undefined),
  ];
  return (
    blocks.reduce((rest, { text, fields }) => (fields ? rest.replace(text.trimEnd(), '') : rest), value).trim() === ''
  );
}
