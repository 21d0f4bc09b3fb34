/**
 * Finds the network addresses that a container's variables, arguments and configuration files mention, from which
 * `inference/infer-wiring.ts` guesses which services call which. `DB_HOST=db` with `DB_PORT=5432` mentions `db:5432`. Whether a
 * service has such a name is not checked here.
 */
import type { ContainerSpec } from '../../engine/store/objects.ts';
import { cached } from '../../lib/cached.ts';
import type { InferredCall } from '../../protocol/inferred-call.ts';

export interface Address {
  readonly host: string;
  /** Null unless it is written out. */
  readonly port: number | null;
  /** In lower case, and empty if there is none. */
  readonly scheme: string;
  readonly path: string;
}

export interface Mention extends Address {
  readonly source: InferredCall['source'];
  /** The variables or arguments that it was read from, as written. */
  readonly evidence: readonly string[];
  /** All hosts that the same setting names, this one included. */
  readonly list: readonly string[];
}

/** Settings whose addresses are for browsers, or are compared and never dialled. */
const NOT_DIALLED =
  /(^|_)(PUBLIC|EXTERNAL|CORS|ORIGINS?|REDIRECT|CALLBACK|ALLOW(ED|LIST)?|WHITELIST|TRUSTED|NO_PROXY|ADVERTISED?|LISTEN(ERS?)?|BIND|VIRTUAL|LETSENCRYPT|REACT_APP|VUE_APP|VITE|AUDIENCE|EXCLUDED?)(_|$)/;
/** Settings in which `a:1234` is no address. */
const NOT_AN_ADDRESS =
  /(^|_)(IMAGE|TAG|VERSION|USERS?|USERNAME|OWNER|PASS|PASSWORD|SECRET|TOKEN|KEY|CREDENTIALS|AUTH)$/;
/** Settings in which a name alone is an address. `$1` is the prefix that the setting for the port shares. */
const HOST_SETTING =
  /^(.*?)(?:HOSTS?|HOST_?NAMES?|(?<=^|_)(?:SERVERS?|SERVER_NAMES?|ADDRS?|ADDRESS(?:ES)?|URLS?|URIS?|ENDPOINTS?|BROKERS?|SEEDS|NODES|CONTACT_POINTS|UPSTREAM|IP))(_\d+)?$/;
/** These name the service itself, or a product. */
const NOT_A_HOST_SETTING = /^(HOSTNAME|SERVER_NAME|(WEB|APP|HTTP)_?SERVER)$|(^|_)(V_?HOST|GHOST)$/;

const URL = /\b([a-z][a-z0-9+.-]{0,30}):\/\/(?:[^\s/]*@)?([\w.:,-]+)(\/[\w./~-]*)?/gi;
/** `host:port` as a word or an item of a list, also after `user@` and in Go's `tcp(host:port)`. */
const HOST_AND_PORT = /(?<=^|[\s,;=@("'[|])([a-z][\w.-]*):(\d{2,5})(?=$|[\s,;:/)"'\]|?])/gi;
/** The connection strings of ADO.NET, libpq and PDO. */
const KEYWORD_HOST =
  /(?:^|[\s;:"'])(?:host|server|data source|address)=(?:tcp:)?([a-z][\w.-]*)(?:[,:](\d+))?(?=$|[\s;"'])/i;
const KEYWORD_PORT = /(?:^|[\s;])port=(\d+)/i;
/** Below 80, other numbers are more likely versions, as in `redis:16`. */
const LOW_PORTS = new Set([21, 22, 25]);

/** Returns the addresses that a text spells out as URLs or, with `hasPairs`, as `host:port`. */
export function addressesIn(text: string, hasPairs = true): Address[] {
  const addresses: Address[] = [];
  const withoutUrls = text.replace(URL, (_, scheme: string, hosts: string, path = '/') => {
    for (const item of hosts.split(',')) {
      const [host = '', port] = item.split(':');
      addresses.push({ host, port: portOf(port), scheme: scheme.toLowerCase(), path });
    }
    return ' ';
  });
  for (const [, host = '', digits] of hasPairs ? withoutUrls.matchAll(HOST_AND_PORT) : []) {
    const port = portOf(digits);
    if (port !== null && (port >= 80 || LOW_PORTS.has(port))) addresses.push({ host, port, scheme: '', path: '/' });
  }
  return addresses;
}

function portOf(text: string | undefined): number | null {
  const port = /^\d+$/.test(text ?? '') ? Number(text) : 0;
  return port > 0 && port < 65_536 ? port : null;
}

/** A variable, or an argument with the flag that it belongs to. */
interface Setting {
  /** In the style of a variable: `--db-host` and `db.host` are `DB_HOST`. */
  readonly key: string;
  readonly value: string;
  readonly is: 'environment' | 'argument';
  /** Empty for an argument without a flag. */
  readonly name: string;
  readonly text: string;
}

const mentionsBySpec = new WeakMap<ContainerSpec, readonly Mention[]>();

export function mentionsOf(spec: ContainerSpec): readonly Mention[] {
  return cached(mentionsBySpec, spec, () => {
    const settings = settingsOf(spec);
    return settings.flatMap((setting) => mentionsIn(setting, settings));
  });
}

const LOOPBACK = /\blocalhost\b|\b127\.0\.0\.1\b/gi;

/** Returns the mentions of the loopback, as `localhost`. The image's variables count unless the spec replaces them. */
export function localMentionsOf(spec: ContainerSpec, imageEnv: readonly string[]): Mention[] {
  if (![...imageEnv, ...spec.env, ...spec.command, ...spec.args].some((text) => text.match(LOOPBACK))) return [];
  const own = settingsOf(spec);
  const inherited = imageEnv.map(variableSetting).filter(({ name }) => !own.some((one) => one.name === name));
  const settings = [...own, ...inherited].map((one) => ({ ...one, value: one.value.replace(LOOPBACK, 'localhost') }));
  return settings.flatMap((setting) => mentionsIn(setting, settings)).filter(({ host }) => host === 'localhost');
}

function settingsOf({ env, command, args }: ContainerSpec): Setting[] {
  return [...env.map(variableSetting), ...argumentSettings([...command, ...args])];
}

function keyOf(name: string): string {
  return name
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .replace(/^-+/, '')
    .replace(/[\W_]+/g, '_')
    .toUpperCase();
}

function variableSetting(text: string): Setting {
  const [name = ''] = text.split('=', 1);
  return { key: keyOf(name), value: text.slice(name.length + 1), is: 'environment', name, text };
}

const SHORT_FLAGS: Readonly<Record<string, string>> = { '-h': 'HOST', '-p': 'PORT', '-P': 'PORT' };

/** An argument may be a whole script, so it is split into words. */
function argumentSettings(argv: readonly string[]): Setting[] {
  const words = argv.flatMap((text) => text.split(/[\s"']+/).map((word) => ({ word: word.replace(/;$/, ''), text })));
  return words.map(({ word, text }, at): Setting => {
    const before = words[at - 1]?.word ?? '';
    // A word is named by itself (`--host=db`), or else by the flag before it (`--host db`).
    const [, inlineName, inlineValue] = /^([\w.-]+)=(.*)$/.exec(word) ?? [];
    const name = inlineName ?? (/^--?[a-z][\w.-]*$/i.test(before) ? before : '');
    return { key: SHORT_FLAGS[name] ?? keyOf(name), value: inlineValue ?? word, is: 'argument', name, text };
  });
}

/**
 * Returns the addresses in one setting. A missing port is taken from a sibling among `all`: `DB_HOST=db` with
 * `DB_PORT=5432` gives `db:5432`.
 */
function mentionsIn({ key, value, is, name, text }: Setting, all: readonly Setting[]): Mention[] {
  if (NOT_DIALLED.test(key)) return [];
  // For `DB_HOST_2`, the prefix is `DB_` and the suffix `_2`. There is no prefix unless the key names a host.
  const [, prefix, suffix = ''] = (NOT_A_HOST_SETTING.test(key) ? null : HOST_SETTING.exec(key)) ?? [];
  const portKeys =
    prefix === undefined ? [`${key}_PORT`] : [`${prefix}PORT${suffix}`, `${prefix}PORT_NUMBER`, `${key}_PORT`];
  // A lone `PORT` is the port on which it listens itself.
  const portSetting = all.find(
    (other) => other.is === is && portKeys.includes(other.key) && other.key !== 'PORT' && portOf(other.value) !== null,
  );
  // There are three forms: a URL or `host:port`, a connection string with `host=`, and a bare name.
  const addresses = addressesIn(value, !NOT_AN_ADDRESS.test(key));
  const [, host, port = KEYWORD_PORT.exec(value)?.[1]] = KEYWORD_HOST.exec(value) ?? [];
  if (host !== undefined) addresses.push({ host, port: portOf(port), scheme: '', path: '/' });
  for (const item of value.split(/[\s,;"'[\]]+/))
    if (/^[a-z][\w.-]*$/i.test(item) && (prefix !== undefined || portSetting || item.startsWith('tasks.')))
      addresses.push({ host: item, port: null, scheme: '', path: '/' });
  const list = addresses.map((address) => address.host);
  return addresses.map((address) => {
    const usesSetting = address.port === null && portSetting !== undefined;
    return {
      ...address,
      port: usesSetting ? portOf(portSetting.value) : address.port,
      source: { is, name: name || [address.host, address.port ?? []].flat().join(':') },
      evidence: usesSetting ? [text, portSetting.text] : [text],
      list,
    };
  });
}

/** A value that the program may still replace or decode, or that an import has made up. */
const NOT_LITERAL = /^$|[\s$%]|\{\{|^\/|placeholder/;

/** Returns the login that goes with the variable that names a host: that in its URL, or in the variables of its prefix. */
export function loginBeside(name: string, env: readonly string[]): { user: string; password: string } | null {
  const settings = env.map(variableSetting);
  const own = settings.findLast((one) => one.name === name);
  if (!own) return null;
  const prefix = HOST_SETTING.exec(own.key)?.[1];
  const beside = (...keys: string[]): string =>
    (prefix && settings.findLast(({ key }) => keys.some((one) => key === prefix + one))?.value) ?? '';
  const [, user = beside('USER', 'USERNAME'), password = beside('PASSWORD', 'PASS', 'PASSWD', 'PWD')] =
    /:\/\/([^:/@]+):([^/@]+)@[^@]*$/.exec(own.value) ?? [];
  return NOT_LITERAL.test(user) || NOT_LITERAL.test(password) || beside('PASSWORD_FILE') ? null : { user, password };
}

/** A file with more characters is taken for data, and is not searched. */
const LONGEST_CONFIGURATION = 100_000;

/** Returns the addresses in a configuration file, with the variables of nginx's `set` and of the environment filled in. */
export function addressesInFile(file: string, env: readonly string[]): Address[] {
  if (file.length > LONGEST_CONFIGURATION) return [];
  const values = new Map(env.map(variableSetting).map(({ name, value }) => [name, value]));
  // Drops the comments. Then records each `set $name value`, and replaces each `$name` or `${name}` that is known.
  const filled = file
    .replace(/(^|\s)#.*/g, '')
    .replace(/\bset\s+\$(\w+)\s+["']?([^\s"';]+)|\$\{?(\w+)\}?/g, (whole, set?: string, value = '', name = '') => {
      if (set !== undefined) values.set(set, value);
      return values.get(name) ?? whole;
    });
  return addressesIn(filled);
}
