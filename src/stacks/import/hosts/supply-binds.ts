/**
 * Puts the sources of an imported stack's bind mounts on every host, with placeholder contents where the user gave
 * none. Each source becomes an assumption that the user can change: `separate` on each node, `shared` by all, or
 * `missing`. A `Reader` is a service together with the path at which it sees a file.
 */
import { t } from '@lingui/core/macro';
import type { Mount, ServiceSpec } from '../../../docker/engine-api.ts';
import { CallError } from '../../../protocol/call-error.ts';
import { isWithin } from '../../../protocol/host-files.ts';
import type { Assumption } from '../../../protocol/import.ts';
import type { Start, StartHost } from '../../../protocol/start.ts';
import { SYSTEM_PATH, serviceSources } from '../../../sandbox/commands/bind-sources.ts';
import { createHostFiles, MemoryFiles } from '../../../shell/os/memory-files.ts';
import { parentOf, resolvePath } from '../../../shell/os/paths.ts';
import { HOME } from '../../../shell/shell.ts';
import { placeholderContent, type Reader, wordsOf } from '../placeholder-content.ts';
import { addTo, assumed, chosen, type HostNeeds, type Supplied } from './needs.ts';

const STATES = ['separate', 'shared', 'missing'] as const;
type State = (typeof STATES)[number];

/** A name in the path that plainly means a network file system. */
const NETWORK_PATH = /(^|[/_.-])(nfs\d?|gluster(fs)?|ceph(fs)?|efs|cifs|smb|nas|moosefs|juicefs|seaweedfs)($|[/_.-])/i;
const FILE_NAME =
  /(\.(conf(ig)?|cnf|cfg|ini|toml|ya?ml|json|xml|properties|env|txt|log|sql|gz|sh|py|js|php|rb|lua|html?|css|png|ico|svg|pem|crt|cert?|key|pub|jks|p12|pfx|db|sqlite3?|sock|hcl|vcl|alloy|rules|template|tmpl|jar|list|acl)|\/\.?(htpasswd|htaccess|Caddyfile|Corefile|authorized_keys|known_hosts|id_rsa|enabled_plugins))$/;
/** The configurations that a server misses if an empty folder hides them. */
const CONFIGURATIONS = [
  '/etc/nginx/nginx.conf',
  '/etc/nginx/conf.d/default.conf',
  '/usr/local/etc/haproxy/haproxy.cfg',
];
const INDEX_PAGES = ['/usr/share/nginx/html/index.html', '/usr/local/apache2/htdocs/index.html'];

interface Use {
  spec: ServiceSpec;
  mount: Mount;
}

export function supplyBinds(start: Start, { specs, choices }: HostNeeds): Supplied {
  const uses = usesBySource(specs, start);
  const freshHost = createHostFiles('', '', 0);
  const disk = new MemoryFiles(createHostFiles('', '', 0), () => 0);
  const given = Object.entries(start.files ?? {}).map(([path, text]) => [resolvePath(HOME, path), text] as const);
  for (const [path, text] of given) disk.write(path, text);
  const isOnEveryHost = (path: string): boolean =>
    SYSTEM_PATH.test(path) || path in freshHost.files || (path in freshHost.directories && path !== HOME);
  const isBelowFile = (path: string): boolean =>
    path !== '/' && (disk.read(parentOf(path)) !== null || isBelowFile(parentOf(path)));
  // A folder sorts before the paths in it.
  const sources = [...uses.keys()].filter((path) => !isOnEveryHost(path) && !isBelowFile(path)).sort();
  const existing = new Set(sources.filter((path) => disk.modifiedAt(path) !== null));

  const paths: Record<string, string | null> = {};
  const states = new Map<string, State>();
  const assumptions = sources.map((source): Assumption => {
    const options = existing.has(source) ? STATES.slice(0, 2) : STATES;
    // A source takes the state of a shared or missing folder that contains it.
    const [folder = '', inherited] =
      [...states].find(([above, state]) => state !== 'separate' && isWithin(source, above)) ?? [];
    const state =
      chosen(choices, `bind:${source}`, options) ?? inherited ?? (NETWORK_PATH.test(source) ? 'shared' : 'separate');
    if (inherited && state !== inherited && state !== 'missing')
      throw new CallError(t`${source} cannot be ${state}, because it is in ${folder}, which is ${inherited}.`);
    states.set(source, state);
    const sourceUses = uses.get(source)!;
    const holdsOthers = sources.some((other) => other !== source && isWithin(other, source));
    if (state !== 'missing' && !existing.has(source)) Object.assign(paths, madeUp(source, sourceUses, holdsOthers));
    // Copies the user's files into a shared folder, because the engine keeps those and does not read `Start.files`.
    if (state === 'shared' && existing.has(source))
      Object.assign(paths, { [source]: null }, Object.fromEntries(given.filter(([path]) => isWithin(path, source))));
    const users = sourceUses.map(({ spec }) => spec);
    return assumed('bind', source, state, users, options);
  });
  if (Object.keys(paths).length === 0) return { start, assumptions };
  // A made-up file gives way to a folder of the same name.
  for (const path in paths) if (Object.keys(paths).some((other) => other.startsWith(`${path}/`))) paths[path] = null;
  const sharedPaths = sources.filter((source) => states.get(source) === 'shared');
  return { start: { ...start, provisions: { paths, ...(sharedPaths.length > 0 && { sharedPaths }) } }, assumptions };
}

export function usesBySource(
  specs: readonly ServiceSpec[],
  { hosts }: { hosts: readonly StartHost[] },
): Map<string, Use[]> {
  const uses = new Map<string, Use[]>();
  for (const spec of specs)
    for (const mount of spec.TaskTemplate.ContainerSpec?.Mounts ?? []) {
      const alone = { ...spec, TaskTemplate: { ContainerSpec: { Mounts: [mount] } } };
      const sources = hosts.flatMap(({ name }) => serviceSources(alone, name)).map((path) => resolvePath('/', path));
      for (const source of new Set(sources)) addTo(uses, source, { spec, mount });
    }
  return uses;
}

/** Returns placeholders by path: a file, or a folder (null) with the files that its containers look for in it. */
function madeUp(source: string, uses: readonly Use[], holdsOthers: boolean): Record<string, string | null> {
  const readers = uses.map(readerOf);
  const isFolder = holdsOthers || uses.some(({ mount }) => mount.Type !== 'bind');
  const isFile = ({ service, target }: Reader): boolean =>
    (FILE_NAME.test(target) && !/\/\.config$/.test(target)) || namedFiles(service, /_FILE$/).includes(target);
  if (!isFolder && readers.some(isFile)) return { [source]: contentFor(readers) };
  const paths: Record<string, string | null> = { [source]: null };
  for (const [index, { service, target: folder }] of readers.entries()) {
    const container = uses[index]!.spec.TaskTemplate.ContainerSpec;
    const others = [
      ...(container?.Mounts ?? []).map(({ Target }) => Target),
      ...(container?.Configs ?? []).map(({ File }) => File?.Name),
    ].map((path) => resolvePath('/', path ?? ''));
    // Another mount or config inside the folder supplies this path, or a file beside it.
    const isCovered = (path: string): boolean =>
      others.some(
        (other) => other.length > folder.length && (isWithin(path, other) || parentOf(other) === parentOf(path)),
      );
    const usual = [...CONFIGURATIONS, ...INDEX_PAGES].filter((path) => parentOf(path) === folder && !isCovered(path));
    const named = [
      ...wordsOf(service).filter((word) => /\.(conf|cnf|cfg|ini|toml|ya?ml|sh)$/.test(word)),
      ...namedFiles(service, /(PASSWORD|USER|DB|DATABASE)_FILE$/),
    ];
    for (const target of [...usual, ...named.map((path) => resolvePath('/', path))])
      if (target.startsWith(`${folder}/`))
        paths[source + target.slice(folder.length)] = contentFor([{ service, target }]);
  }
  return paths;
}

/** Returns the paths in the matching environment variables, such as `POSTGRES_PASSWORD_FILE`. */
const namedFiles = ({ environment }: Reader['service'], variable: RegExp): string[] =>
  [...(environment ?? [])].flatMap(([name, value]) => (variable.test(name) && value ? [value] : []));

export function contentFor(readers: readonly Reader[]): string {
  const isSecret = readers.some(({ service, target }) => namedFiles(service, /_FILE$/).includes(target));
  if (readers.some(({ target }) => /\.html?$/.test(target))) return '<p>placeholder</p>\n';
  return placeholderContent(isSecret ? 'secret' : 'config', readers);
}

export function readerOf({ spec, mount }: Use): Reader {
  const { Image = '', Command = null, Args = null, Env, Healthcheck } = spec.TaskTemplate.ContainerSpec ?? {};
  const environment = new Map(Env?.map((entry) => [entry.split('=')[0]!, entry.replace(/^[^=]*=?/, '')]));
  return {
    service: {
      image: Image,
      entrypoint: Command,
      command: Args,
      environment,
      ports: (spec.EndpointSpec?.Ports ?? []).map(({ TargetPort = 0, Protocol = '' }) => ({
        target: TargetPort,
        protocol: Protocol,
      })),
      healthcheck: Healthcheck ? { test: Healthcheck.Test ?? null } : null,
      deploy: { mode: spec.Mode.ReplicatedJob || spec.Mode.GlobalJob ? 'job' : '' },
    },
    target: resolvePath('/', mount.Target ?? ''),
  };
}
