/**
 * `apk`, `apt-get` and `apt`, which tutorials run in a container before they use `curl` or `ping`. Like the real ones,
 * they need the internet.
 *
 * Simplified: installing a package only makes its tools available, and needs no `update` first. Packages whose tools are
 * not modelled do not exist.
 */
import { type Client, type ClientIo, refuse } from './client.ts';

type Manager = 'apk' | 'apt-get' | 'apt';

interface PackagesState {
  readonly manager: Manager;
  /** Only the lists are fetched. */
  readonly isUpdate: boolean;
  readonly names: readonly string[];
}

/** The tools of the packages that are not named after their only tool. */
export const PACKAGE_TOOLS: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  Object.entries({
    'bind-tools bind9-dnsutils dnsutils': 'dig nslookup host',
    busybox: 'wget ping nc nslookup ip ifconfig',
    'default-mysql-client mysql-client mariadb-client': 'mysql mysqladmin mariadb mariadb-admin mysqldump',
    cron: 'cron crontab',
    iproute2: 'ip ss',
    'iputils iputils-ping inetutils-ping': 'ping',
    'net-tools': 'ifconfig route netstat',
    'netcat netcat-openbsd netcat-traditional ncat': 'nc',
    'postgresql-client': 'psql pg_isready pg_dump',
    procps: 'ps top watch pgrep free',
    'redis redis-tools': 'redis-cli',
    'gettext gettext-base': 'envsubst',
    'apache2-utils': 'ab htpasswd',
  }).flatMap(([names, tools]) => names.split(' ').map((name) => [name, tools.split(' ')])),
);

const KNOWN = new Set([
  ...Object.keys(PACKAGE_TOOLS),
  ...'bash bridge-utils ca-certificates coreutils curl openssl tzdata wget'.split(' '),
]);

const PLACES: Readonly<Record<Manager, string>> = {
  apk: 'packages.alpinelinux.org',
  'apt-get': 'packages.debian.org',
  apt: 'packages.debian.org',
};

const FETCH_MS = 900;
const UNPACK_MS = 700;

export const packageManagers: readonly Client<PackagesState | null>[] = (['apk', 'apt-get', 'apt'] as const).map(
  (manager) => ({
    name: manager,
    start(io, args) {
      const [verb, ...names] = args.filter((word) => !word.startsWith('-'));
      const isUpdate = verb === 'update';
      if (!isUpdate && verb !== (manager === 'apk' ? 'add' : 'install'))
        return refuse(io, `${manager}: only ${manager === 'apk' ? 'add' : 'install'} and update are modelled here`, 1);
      io.connect('lists', {
        kind: 'connect',
        target: { host: PLACES[manager], port: 443, protocol: 'tcp' },
        request: { protocol: 'http', method: 'GET', path: '/', host: PLACES[manager], headers: {}, body: '' },
        timeoutMs: 10_000,
      });
      return { manager, isUpdate, names };
    },
    answered(io, state, _token, result) {
      if (!state) return;
      if (result.ok) io.wait(FETCH_MS, 'fetched');
      else unreachable(io, state);
    },
    woke(io, state, token) {
      if (!state) return;
      const unknown = state.names.find((name) => !KNOWN.has(name));
      if (token === 'installed') io.exit(0);
      else if (state.isUpdate) {
        io.write('stdout', state.manager === 'apk' ? 'OK: 24167 distinct packages available\n' : READ);
        io.exit(0);
      } else if (unknown !== undefined) missing(io, state.manager, unknown);
      else {
        io.write('stdout', state.manager === 'apk' ? added(state.names) : installed(state.names));
        io.installed?.(state.names);
        io.wait(UNPACK_MS, 'installed');
      }
    },
  }),
);

const READ = 'Reading package lists... Done\n';

function unreachable(io: ClientIo, { manager, isUpdate, names }: PackagesState): void {
  if (manager === 'apk') {
    io.write('stderr', 'WARNING: updating: temporary error (try again later)\n');
    if (isUpdate) io.exit(1);
    else missing(io, manager, names[0] ?? '');
    return;
  }
  const what = `Could not resolve '${PLACES[manager]}'`;
  // It falls back to the old package lists, which is not an error.
  if (isUpdate)
    io.write(
      'stdout',
      `${READ}W: Some index files failed to download. They have been ignored, or old ones used instead.\n`,
    );
  else io.write('stderr', `E: Unable to fetch some archives: ${what}\n`);
  io.exit(isUpdate ? 0 : 100);
}

function missing(io: ClientIo, manager: Manager, name: string): void {
  if (manager === 'apk')
    refuse(io, `ERROR: unable to select packages:\n  ${name} (no such package):\n    required by: world[${name}]`, 1);
  else refuse(io, `E: Unable to locate package ${name}`, 100);
}

function added(names: readonly string[]): string {
  const lines = names.map((name, i) => `(${i + 1}/${names.length}) Installing ${name}\n`);
  return `${lines.join('')}Executing busybox.trigger\nOK: ${8 + 4 * names.length} MiB in ${14 + names.length} packages\n`;
}

function installed(names: readonly string[]): string {
  return [
    `${READ}Building dependency tree... Done`,
    'Reading state information... Done',
    'The following NEW packages will be installed:',
    `  ${names.join(' ')}`,
    `0 upgraded, ${names.length} newly installed, 0 to remove and 0 not upgraded.`,
    ...names.map((name) => `Setting up ${name} ...`),
    '',
  ].join('\n');
}
