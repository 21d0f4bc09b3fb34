/** Makes up a value in an environment, a label or a command line, from the names around it. */
import type { VariableUse } from '../../cli/compose/variable-uses.ts';

export interface KnownService {
  name: string;
  /** As the file has it, which may be with variables. */
  image: string;
}

/** Every password and secret is the same, so that a client and its server agree. */
export const PASSWORD = 'placeholder-password';

interface Server {
  image: string;
  port: number;
  scheme: string;
  /** Matches the words of the variables that are about it. */
  topic: RegExp;
}

const SERVERS: readonly Server[] = [
  { image: 'postgres', port: 5432, scheme: 'postgres', topic: /\b(postgres(ql)?|pg|db|database|sql)\b/ },
  { image: 'mysql', port: 3306, scheme: 'mysql', topic: /\b(mysql|db|database|sql)\b/ },
  { image: 'mariadb', port: 3306, scheme: 'mysql', topic: /\b(mariadb|mysql|db|database|sql)\b/ },
  { image: 'mongo', port: 27017, scheme: 'mongodb', topic: /\b(mongo(db)?|db|database)\b/ },
  { image: 'redis', port: 6379, scheme: 'redis', topic: /\b(redis|cache)\b/ },
  { image: 'memcached', port: 11211, scheme: 'memcached', topic: /\b(memcached?|cache)\b/ },
  { image: 'rabbitmq', port: 5672, scheme: 'amqp', topic: /\b(rabbit(mq)?|amqp|broker|queue)\b/ },
  { image: 'nginx', port: 80, scheme: 'http', topic: /\bnginx\b/ },
  { image: 'traefik', port: 80, scheme: 'http', topic: /\btraefik\b/ },
];

/** `DB_HOST` as `db-host`. */
export const wordOf = (name: string): string => wordsOf(name).replaceAll(' ', '-') || 'x';

const wordsOf = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[^a-z\d]+/g, ' ')
    .trim();

const serverIn = (text: string): Server | undefined =>
  SERVERS.find(({ image }) => new RegExp(`\\b${image}(ql|db)?\\b(?! exporter)`).test(wordsOf(text)));

/** The official image that the text names. */
export const knownServerIn = (text: string): string | undefined => serverIn(text)?.image;

const serverOf = ({ image }: KnownService): Server | undefined => serverIn(image.replace(/^.*\//, ''));

/** Returns the service that a variable such as `DB_HOST` is about, if exactly one fits best. */
function serviceFor(words: string, services: readonly KnownService[]): KnownService | undefined {
  const named = services.filter(({ name }) => ` ${words} `.includes(` ${wordsOf(name)} `));
  const byImage = services.filter((service) => serverOf(service)?.topic.test(words));
  const both = named.filter((service) => byImage.includes(service));
  return [both, byImage, named].find((found) => found.length === 1)?.[0];
}

/** The port of the server that the variable is about, if that is known. */
export function usualPort({ name, key, owner, before }: VariableUse, services: readonly KnownService[]): number | null {
  const words = wordsOf(`${key} ${name}`);
  if (/\bhttps\b/.test(words)) return 443;
  const host = /([\w-]+):$/.exec(before)?.[1];
  const service =
    services.find((one) => one.name === host) ??
    serviceFor(words, services) ??
    services.find((one) => one.name === owner);
  return (serverIn(words) ?? (service && serverOf(service)))?.port ?? null;
}

/** Values by the last words of a name. */
const BY_NAME: readonly (readonly [words: RegExp, value: string])[] = [
  [/\b(pass(word|wd|phrase)?|pwd?|secret|token|key|salt|hash)$|password$/, PASSWORD],
  [/\b(e?mail)$/, 'admin@example.com'],
  [/\b(user(name)?|login|db|database|(db|database) name)$/, 'app'],
  [/\bp?[ug]id$/, '1000'],
  [/\b(tz|time ?zone)$/, 'UTC'],
  [/\blog ?level$/, 'info'],
  [/\b(timeout|interval)$/, '10'],
  [/\b(max ?memory|size)$/, '64mb'],
];

export interface Surroundings {
  services: readonly KnownService[];
  /** The keys of a top-level section. */
  declared(section: string): string[];
  /** Returns the first port from `wanted` on that nothing publishes, and takes it. */
  freePort(wanted: number): string;
}

/** Returns null if the names suggest nothing. */
export function guessByName(use: VariableUse, stack: Surroundings): string | null {
  const { name, key, field, before, after, context } = use;
  if (field.endsWith('labels')) {
    const value = labelPart(use, stack);
    if (value !== null) return value;
  }
  if (/:\/\/[^/@:]*$/.test(before) && /^(:[^/@]*)?@/.test(after)) return 'app';
  if (/:\/\/[^/@]*:$/.test(before) && after.startsWith('@')) return PASSWORD;
  if (/(:\/\/|@)[\w.-]+:$|address=[\d.]*:$/i.test(before)) return guessFor('port', use, stack);
  if (/(:\/\/|@)$/.test(before)) return guessFor(`${wordsOf(name)} host`, use, stack);
  const option = /(?:^|\s)--?([\w.-]+)[= ]["']?$/.exec(
    before === '' && typeof context === 'string' ? `${context} ` : before,
  );
  const setting = field === 'environment' && before === '' && after === '' ? key : (option?.[1] ?? '');
  if (/(require|master)(pass|auth)$/.test(setting)) return PASSWORD;
  return guessFor(wordsOf(setting), use, stack) ?? guessFor(wordsOf(name), use, stack);
}

function guessFor(words: string, use: VariableUse, stack: Surroundings): string | null {
  if (/\bport$/.test(words)) return String(usualPort(use, stack.services) ?? stack.freePort(8080));
  const others = stack.services.filter(({ name }) => name !== use.owner);
  const service = serviceFor(`${words} ${wordsOf(use.name)}`, others);
  if (/\bdomain( ?name)?$|\bfqdn$/.test(words)) return domainFor(use);
  if (/(host( ?name)?|\bserver|\baddr(ess)?)$/.test(words)) return service?.name ?? domainFor(use);
  if (/\b(url|uri|dsn|endpoint)$/.test(words)) return service ? urlOf(service) : `https://${domainFor(use)}`;
  return BY_NAME.find(([pattern]) => pattern.test(words))?.[1] ?? null;
}

function urlOf(service: KnownService): string {
  const server = serverOf(service);
  if (!server || server.scheme === 'http') return `http://${service.name}`;
  const isDatabase = server.topic.test('db');
  return `${server.scheme}://${isDatabase ? `app:${PASSWORD}@` : ''}${service.name}:${server.port}${isDatabase ? '/app' : ''}`;
}

/** Different variables get different names, so that the routes of a proxy stay apart. */
function domainFor({ name, before, after }: VariableUse): string {
  const own = wordOf(name)
    .replace(/-?\b(sub)?(domain|host|hostname|fqdn|name|url|uri)\b/g, '')
    .replace(/^-/, '');
  if (after.startsWith('.')) return own || 'www';
  return own === '' || before.endsWith('.') ? 'example.com' : `${own}.example.com`;
}

/** Traefik's labels. */
function labelPart(use: VariableUse, stack: Surroundings): string | null {
  const { name, key, owner, before, after } = use;
  if (key === '') return before === '' && after === '' ? null : wordOf(name);
  const isWhole = before === '' && after === '';
  if (/Host\w*[(:][^)]*$/.test(before)) return domainFor(use);
  if (/Path\w*\(.$/.test(before)) return `/${wordOf(name)}`;
  if (/\.rule$/.test(key) && isWhole) return `Host(\`${wordOf(owner)}.example.com\`)`;
  if (/^traefik\.(docker|swarm)\.network$/.test(key) && isWhole) return stack.declared('networks')[0] ?? null;
  if (/\.(enable|tls)$/.test(key)) return String(key.endsWith('enable'));
  if (/\.scheme$/.test(key)) return 'http';
  if (/auth\.users$/.test(key)) return isWhole ? `app:${PASSWORD}` : before === '' ? 'app' : PASSWORD;
  return /^traefik\..*\.(rule|service|middlewares|certresolver|prefix(es)?)$/.test(key) ? wordOf(name) : null;
}
