/**
 * `apk`, `apt-get`, `yum` and their like, which tutorials run in a container before they use `curl` or `ping`. Like the
 * real ones, they need the internet.
 *
 * Simplified: installing a package only makes its tools available. Every package exists, unless its name says
 * otherwise, and only well-known ones need `apt-get update` first.
 */

import type { CallRequest } from '../../protocol/network-call.ts';
import { saysAbsent } from '../says-absent.ts';
import { type Client, type ClientIo, exitWithError, skipUnsimulated, tcpCall } from './client.ts';

type Family = 'apk' | 'apt' | 'rpm';

interface PackagesState {
  /** Only the lists are fetched. */
  readonly isUpdate: boolean;
  readonly isQuiet: boolean;
  readonly names: readonly string[];
}

/** The tools of the packages that are not named after their only tool. */
export const PACKAGE_TOOLS: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  Object.entries({
    'bind-tools bind-utils bind9-dnsutils dnsutils': 'dig nslookup host',
    'bind9-host': 'host',
    busybox: 'wget ping nc nslookup ip ifconfig',
    'default-mysql-client mysql-client mariadb-client mysql mariadb':
      'mysql mysqladmin mariadb mariadb-admin mysqldump',
    cron: 'cron crontab',
    'iproute iproute2': 'ip ss',
    'iputils iputils-ping inetutils-ping': 'ping',
    'net-tools': 'ifconfig route netstat',
    'netcat netcat-openbsd netcat-traditional ncat nmap-ncat nc': 'nc',
    'postgresql postgresql-client': 'psql pg_isready pg_dump',
    'procps procps-ng': 'ps top watch pgrep free',
    'redis redis-tools': 'redis-cli',
    'gettext gettext-base': 'envsubst',
    'apache2-utils httpd-tools': 'ab htpasswd',
  }).flatMap(([names, tools]) => names.split(' ').map((name) => [name, tools.split(' ')])),
);

const PLAIN_PACKAGES = 'bash bridge-utils ca-certificates coreutils curl openssl tzdata wget'.split(' ');

/** Returns true if the simulator knows which tools a package contains. */
export function isKnownPackage(name: string): boolean {
  return Object.hasOwn(PACKAGE_TOOLS, name) || PLAIN_PACKAGES.includes(name);
}

/** Removes a version: `curl=8.5.0-r0`, `jq@edge`, `postgresql16-client`. */
function packageOf(word: string): string {
  const name = word.replace(/[=~<>@].*/, '');
  return /^postgresql/.test(name) ? name.replace(/-?\d+/, '') : name;
}

const MIRROR_HOSTS: Readonly<Record<Family, string>> = {
  apk: 'packages.alpinelinux.org',
  apt: 'packages.debian.org',
  rpm: 'mirrors.fedoraproject.org',
};

/** Options that take a value, which is not a package. */
const OPTIONS_WITH_VALUE = /^(-[otX]|--(virtual|repository|option|target-release|(enable|disable)repo|setopt))$/;
/** Options that ask for less than an installation. */
const DRY_RUN = /^(-[sd]|--(simulate|dry-run|download-?only))$/;

const FETCH_MS = 900;
const UNPACK_MS = 700;

export const packageManagers = [manager('apk', 'apk'), manager('apt-get', 'apt'), manager('apt', 'apt')];
export const rpmManagers = ['yum', 'dnf', 'microdnf'].map((name) => manager(name, 'rpm'));

/** Creates a package manager. It connects to its mirror, waits for the download, and then for the unpacking. */
function manager(name: string, family: Family): Client<PackagesState> {
  return {
    name,
    start(io, args) {
      const [verb, ...words] = args.filter(
        (word, i) => !word.startsWith('-') && !OPTIONS_WITH_VALUE.test(args[i - 1] ?? ''),
      );
      const isUpdate = verb === (family === 'rpm' ? 'makecache' : 'update');
      if ((!isUpdate && verb !== (family === 'apk' ? 'add' : 'install')) || args.some((word) => DRY_RUN.test(word)))
        return skipUnsimulated(io, [name, ...args].join(' '));
      const names = words.map(packageOf);
      const [unlocated] = (family === 'apt' && !isUpdate && io.aptLists?.unlocated(names)) || [];
      if (unlocated !== undefined) {
        const note = `swarmscope: the image has no package lists. First run: ${name} update`;
        return exitWithError(io, `E: Unable to locate package ${unlocated}\n${note}`, 100);
      }
      const host = MIRROR_HOSTS[family];
      const request: CallRequest = { protocol: 'http', method: 'GET', path: '/', host, headers: {}, body: '' };
      io.connect('lists', tcpCall(host, 443, request, 10_000));
      const isQuiet = args.some((word) => (family === 'apt' ? /^-y?qq/ : /^(-y?qy?|--quiet)$/).test(word));
      return { isUpdate, isQuiet, names };
    },
    answered(io, state, _token, result) {
      if (result.ok) io.wait(FETCH_MS, 'fetched');
      else unreachable(io, family, state);
    },
    woke(io, state, token) {
      const { isUpdate, isQuiet, names } = state;
      const absent = names.find(saysAbsent);
      if (token === 'installed') return io.exit(0);
      if (absent !== undefined) return missing(io, family, absent);
      if (!isQuiet) io.write('stdout', isUpdate ? UPDATED[family] : INSTALLED[family](names));
      if (isUpdate && family === 'apt') io.aptLists?.fetched();
      if (isUpdate) return io.exit(0);
      for (const unknown of names.filter((one) => !isKnownPackage(one)))
        io.write('stderr', `swarmscope: the package ${unknown} is not simulated, and is assumed to exist.\n`);
      io.installed?.(names);
      io.wait(UNPACK_MS, 'installed');
    },
  };
}

const APT_LISTS_READ = 'Reading package lists... Done\n';

function unreachable(io: ClientIo, family: Family, { isUpdate, names }: PackagesState): void {
  if (family === 'apk') {
    io.write('stderr', 'WARNING: updating: temporary error (try again later)\n');
    if (isUpdate) io.exit(1);
    else missing(io, family, names[0] ?? '');
  } else if (family === 'rpm') exitWithError(io, "Error: Failed to download metadata for repo 'baseos'", 1);
  else if (!isUpdate)
    exitWithError(io, `E: Unable to fetch some archives: Could not resolve '${MIRROR_HOSTS.apt}'`, 100);
  else {
    // It falls back to the old package lists, which is not an error.
    io.write(
      'stdout',
      `${APT_LISTS_READ}W: Some index files failed to download. They have been ignored, or old ones used instead.\n`,
    );
    io.exit(0);
  }
}

function missing(io: ClientIo, family: Family, name: string): void {
  if (family === 'apk')
    exitWithError(
      io,
      `ERROR: unable to select packages:\n  ${name} (no such package):\n    required by: world[${name}]`,
      1,
    );
  else if (family === 'rpm')
    exitWithError(io, `No match for argument: ${name}\nError: Unable to find a match: ${name}`, 1);
  else exitWithError(io, `E: Unable to locate package ${name}`, 100);
}

const UPDATED: Readonly<Record<Family, string>> = {
  apk: 'OK: 24167 distinct packages available\n',
  apt: APT_LISTS_READ,
  rpm: 'Metadata cache created.\n',
};

const INSTALLED: Readonly<Record<Family, (names: readonly string[]) => string>> = {
  apk(names) {
    const lines = names.map((name, i) => `(${i + 1}/${names.length}) Installing ${name}\n`);
    return `${lines.join('')}Executing busybox.trigger\nOK: ${8 + 4 * names.length} MiB in ${14 + names.length} packages\n`;
  },
  apt: (names) =>
    [
      `${APT_LISTS_READ}Building dependency tree... Done`,
      'Reading state information... Done',
      'The following NEW packages will be installed:',
      `  ${names.join(' ')}`,
      `0 upgraded, ${names.length} newly installed, 0 to remove and 0 not upgraded.`,
      ...names.map((name) => `Setting up ${name} ...`),
      '',
    ].join('\n'),
  rpm: (names) => `Dependencies resolved.\nInstalled:\n  ${names.join('  ')}\n\nComplete!\n`,
};
