/** Says which texts the simulation reads. It runs none of the user's code, so these are few. */
import { parseReference } from '../../engine/runtime/registry.ts';
import { metadataOf } from '../../images/catalogue/metadata.ts';
import { nameOf, parentOf } from '../../shell/os/paths.ts';
import { type Reader, wordsOf } from '../../stacks/import/placeholder-content.ts';
import { CODE } from '../../stacks/masking/file-places.ts';

/** A file or config as one container sees it. */
export type MountedText = Reader & { text: string };

const READ_BY_SERVERS: readonly (readonly [server: RegExp, target: RegExp])[] = [
  [/nginx/, /^\/etc\/nginx\/|\.conf(\.template)?$|^\/docker-entrypoint\.d\//],
  [/haproxy/, /\.cfg$/],
  [/traefik/, /\.(toml|ya?ml)$/],
  [/redis/, /\.conf$/],
  [/postgres|mysql/, /^\/docker-entrypoint-initdb\.d\/[^/]*\.(sql|sh)$/],
  [/nginx|httpd|http\.server/, /\.html?$/],
];
const SHELL_SCRIPT = /^#!.*\b(ba|da|a)?sh\b/;
/** A simulated tool or a directive that reads files, with its arguments. */
const READING =
  /(?:(?<![\w.-])(?:(?:ba|a)?sh(?! +-\w*c)|source|\.|cat|cp|mv|ln|e?grep|sed|awk|jq|head|tail|psql|mysql|mariadb|nginx|haproxy|redis-server|include|auth_basic_user_file)[ \t]|<|usersfile\W)(?:'[^'\n]*'|[^\n;&|])*/gi;

/** The variables through which a database takes its account from the file. */
export const variablesNaming = ({ service, target }: Reader): string[] =>
  [...(service.environment ?? [])].flatMap(([name, value]) =>
    value === target && /(PASSWORD|USER|DB|DATABASE|NAME|HOST)_FILE$|HTPASSWD_PATH$/.test(name) ? name : [],
  );

function isReadByServer(reader: Reader): boolean {
  const { repository = '', tag } = parseReference(reader.service.image) ?? {};
  const programs = [metadataOf(repository, tag)?.program, ...wordsOf(reader.service)].join(' ');
  return (
    variablesNaming(reader).length > 0 ||
    READ_BY_SERVERS.some(([server, target]) => server.test(programs) && target.test(reader.target))
  );
}

/** `commands` are those that were run in containers, besides their own. */
export function simulatedTexts(mounted: readonly MountedText[], commands: readonly string[]): Set<string> {
  const candidates = mounted.filter(({ target }) => !CODE.test(target));
  const [read, named, opened] = [new Set<string>(), new Set<string>(), new Set<string>()];
  const namesIn = (text: string): string[] => text.match(/[\w.@+-]+(\/\*(\.\w+)?)?(?![\w.@+-]|\/[\w*])/g) ?? [];
  const follow = (text: string): void => {
    for (const name of namesIn(text)) named.add(name);
    for (const name of (text.match(READING) ?? []).flatMap(namesIn)) opened.add(name);
  };
  const isNamed = ({ target, text }: MountedText): boolean => {
    const names = target.endsWith('.sh') || SHELL_SCRIPT.test(text) ? named : opened;
    const all = `${nameOf(parentOf(target))}/*`;
    return [nameOf(target), all, all + (/\.\w+$/.exec(target)?.[0] ?? '')].some((name) => names.has(name));
  };
  const own = candidates.flatMap(({ service: { entrypoint, command, healthcheck } }) => [
    [entrypoint, command].flat().join(' '),
    healthcheck?.test?.join(' ') ?? '',
  ]);
  for (const command of new Set([...own, ...commands])) follow(command);
  let found = candidates.filter(isReadByServer);
  do {
    for (const { text, target } of found) {
      if (!read.has(text) && !/\.(html?|sql)$/.test(target)) follow(text.replace(/^[ \t]*#.*/gm, ''));
      read.add(text);
    }
    found = candidates.filter((one) => !read.has(one.text) && isNamed(one));
  } while (found.length > 0);
  return read;
}
