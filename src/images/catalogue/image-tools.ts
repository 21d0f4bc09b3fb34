/**
 * Decides which executables a container has: those of its base, of its catalogue entry, and of installed packages.
 *
 * Simplified: an image outside the catalogue has every tool. A build downloads nothing, so a built image has
 * each tool that one of its steps mentions by name or by package.
 */

import type { Image } from '../../engine/runtime/container.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { isKnownPackage, PACKAGE_TOOLS } from '../../lib/clients/packages.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { saysAbsent } from '../../lib/says-absent.ts';
import { type ImageBase, TOOLS_ABSENT_FROM_TAGS } from './entries.ts';
import { catalogueTools, isPlainServer, metadataOfImage, originOf } from './metadata.ts';

const BUSYBOX =
  'ash wget ping nc nslookup ip ifconfig route netstat traceroute ps top watch pgrep free vi crond crontab';
const BASE_TOOLS: Readonly<Record<ImageBase, readonly string[]>> = {
  scratch: [],
  busybox: BUSYBOX.split(' '),
  alpine: `${BUSYBOX} apk getent`.split(' '),
  debian: 'bash dash apt apt-get getent service'.split(' '),
  ubuntu: 'bash dash apt apt-get getent service ps top watch pgrep free'.split(' '),
  rhel: 'bash curl getent yum dnf microdnf'.split(' '),
};

const STANDARD: ReadonlySet<string> = new Set(
  [BASE_TOOLS, PACKAGE_TOOLS].flatMap((table) => Object.values(table).flat()),
);

/** Tools that only some images have. Every image with a shell has all others, such as `ls` and `cat`. */
const OPTIONAL: ReadonlySet<string> = new Set([...STANDARD, ...catalogueTools()]);

/** The tools of every image with a shell, simulated or not. None of them is a server. */
const COMMON: ReadonlySet<string> = new Set(
  `[ arch awk base64 basename cat chgrp chmod chown chroot cksum clear cmp comm cp cut date dd df diff dirname dmesg du
  echo egrep env expand expr factor false fgrep find flock fold getopt grep groups gunzip gzip head hostid hostname id
  install kill link ln logger ls md5sum mkdir mkfifo mknod mktemp more mount mv nice nl nohup nproc nsenter od passwd
  paste pidof printenv printf pwd readlink realpath rev rm rmdir sed seq setsid sh sha1sum sha256sum sha512sum shred shuf
  sleep sort split stat stty su sync tac tail tar tee test timeout touch tr true truncate tty umount uname unexpand uniq
  unlink unshare wc which whoami xargs yes zcat`.split(/\s+/),
);

/** Further tools that are not simulated, by a tool that only their kind of image has. Other images may have them too. */
const FURTHER: Readonly<Record<string, readonly string[]>> = {
  ash: `addgroup adduser arp arping bc brctl busybox bzip2 cal dc deluser dos2unix fdisk fuser halt hexdump httpd ipcalc killall
  less lsof ping6 pkill poweroff pstree reboot strings sysctl time tree unzip uptime usleep whois xxd`.split(/\s+/),
  apt: `apt-cache apt-mark base32 dpkg dpkg-query findmnt fmt getconf groupadd join ldd lsblk lscpu numfmt perl stdbuf tput
  useradd usermod whereis`.split(/\s+/),
  yum: 'groupadd rpm useradd usermod'.split(' '),
};

/** Installed tools that do their work and exit. */
const ONE_SHOT =
  /^(jq|yq|git|vim?|nano|less|tree|file|make|gcc|zip|unzip|rsync|ssh|ssh-keygen|scp|openssl|pip3?|figlet|cowsay|htop|lsof|nmap|drill|ss|netstat|traceroute|mtr|free|pgrep|pkill|uptime|aws|pytest|pg_dump|mysqldump|update-ca-certificates)$/;

export function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** Returns true if the image is known not to contain this executable. */
export function imageLacks(image: Image, name: string): boolean {
  const tools = toolsOf(image);
  if (tools === null || tools.includes(name) || isAddedByBuild(image, name)) return false;
  return OPTIONAL.has(name) || (metadataOfImage(image)?.base === 'scratch' && !tools.includes('apk'));
}

/** Returns true if the catalogue or a build step says that the image contains this executable. */
export function imageLists(image: Image, name: string): boolean {
  const tools = toolsOf(image);
  if (tools === null || imageLacks(image, name)) return false;
  if (OPTIONAL.has(name) || COMMON.has(name) || tools.includes(name)) return true;
  return tools.some((tool) => ownValue(FURTHER, tool)?.includes(name));
}

/** Returns true for a tool that is known to exit when its work is done. */
export function isOneShot(name: string): boolean {
  const isFurther = name !== 'httpd' && Object.values(FURTHER).some((tools) => tools.includes(name));
  return COMMON.has(name) || ONE_SHOT.test(name) || isFurther;
}

/** Returns true for a tool that comes with a distribution, and not with an image's own software. */
export function isBaseTool(name: string): boolean {
  return COMMON.has(name) || Object.values(BASE_TOOLS).some((tools) => tools.includes(name));
}

/**
 * Returns true if the image may have an executable that the simulator does not list: it is not in the catalogue, it is
 * a server without a simulated program, or its build had a `RUN` step or copied from another stage.
 */
export function mayContain(image: Image, path: string): boolean {
  if (saysAbsent(path)) return false;
  const isInstalledByBuild = image.history?.some(({ createdBy }) =>
    /^RUN\b|^(\|\d.*)?\/bin\/sh -c (?!#\(nop\))|--from=/.test(createdBy),
  );
  return !metadataOfImage(image) || isPlainServer(originOf(image).repository) || Boolean(isInstalledByBuild);
}

/** A container's image, and its files if it exists. */
type Contents = Pick<ProgramContext, 'image'> & Partial<Pick<ProgramContext, 'files'>>;

/** Returns true if the tool is neither in the container's image nor was installed since. */
export function lacksTool(contents: Contents, name: string): boolean {
  if (!contents.image || !imageLacks(contents.image, name)) return false;
  // A tool that only the catalogue names may come with any package, as `node` does with `nodejs`.
  return !(STANDARD.has(name) ? isInstalled : mayBeInstalled)(contents, name);
}

/** Returns true if other versions of the container's image have the tool, but this one does not. */
export function isGoneFrom(contents: Contents, name: string): boolean {
  const { image } = contents;
  if (!image) return false;
  const { repository, tag } = originOf(image);
  const isAbsent = TOOLS_ABSENT_FROM_TAGS.some(
    ([one, tags, tools]) => one === repository && tags.test(tag) && tools.split(' ').includes(name),
  );
  return isAbsent && !mayBeAdded(contents, name);
}

/** Returns true if a build step or a package manager may have added the tool. */
export const mayBeAdded = (contents: Contents, name: string): boolean =>
  (contents.image && isAddedByBuild(contents.image, name)) || isInstalled(contents, name);

/** The list of installed packages. It is a file, so that `docker commit` keeps it. */
const PACKAGES_FOLDER = '/var/lib/misc';
const PACKAGES_FILE = `${PACKAGES_FOLDER}/packages`;

/** Records that a package manager has installed these packages. */
export function recordPackages({ files }: ProgramContext, names: readonly string[]): void {
  files.makeFolder(PACKAGES_FOLDER, true);
  files.write(PACKAGES_FILE, names.map((name) => `${name}\n`).join(''), true);
}

/** Returns true if a package manager has run in the container, even if it has only fetched its lists. */
export const hasUsedPackages = ({ files }: ProgramContext): boolean => files.read(PACKAGES_FILE) !== null;

const LANGUAGE_INSTALL =
  /^((python[\d.]* -m )?pip[\dx.]*|gem|bundle|go|cargo)( -\S+)* install\b|^npm(?=.* (-g|--global)\b).* (i|install|add)\b|^yarn global add\b/;

/** Returns true if a language's package manager, such as pip, is told to install something on the `PATH`. */
export function installsTools([path = '', ...args]: readonly string[]): boolean {
  return LANGUAGE_INSTALL.test([baseName(path), ...args].join(' '));
}

/** Stands for whatever a language's package manager has installed. The real names would be taken for the distribution's: pip's `redis` has no `redis-cli`. */
export const LANGUAGE_PACKAGES = 'language-packages';

const SERVER_NAME =
  /server?$|corn$|^(daphne|uwsgi|puma|rackup|sidekiq|streamlit|fastapi|jupyter.*|locust|flower|nodemon|pm2-runtime|supervisord)$/;
const SERVER_ARGUMENT =
  /^(serve|(run)?server|start|dev|worker|beat|flower|--(port|bind|listen|watch)(=.*)?)$|0\.0\.0\.0/;

/** Returns true if the command may be an installed server. Most of a language's packages are tools that end, so theirs must look like one. */
export function mayBeInstalledServer(context: ProgramContext, words: readonly string[]): boolean {
  const name = baseName(words[0] ?? '');
  const looksLikeServer = SERVER_NAME.test(name) || words.some((word) => SERVER_ARGUMENT.test(word));
  return !installsTools(words) && mayBeInstalled(context, name, looksLikeServer ? '' : LANGUAGE_PACKAGES);
}

/** Returns true if an installed package other than `except` contains the tool, or is one whose tools the simulator does not know. */
export function mayBeInstalled(context: Contents, tool: string, except = ''): boolean {
  const packages = (context.files?.read(PACKAGES_FILE) ?? '').split('\n').filter(Boolean);
  const isOpen = packages.some((name) => name !== except && !isKnownPackage(name) && !isOneShot(name));
  return isInstalled(context, tool) || (isOpen && !saysAbsent(tool));
}

function isInstalled({ files }: Contents, tool: string): boolean {
  return provides(files?.read(PACKAGES_FILE) ?? '', tool);
}

/** Returns true if the text names the tool or a package that contains it. */
function provides(text: string, tool: string): boolean {
  return text
    .split(/[^\w.+-]+/)
    .some((word) => word === tool || (Object.hasOwn(PACKAGE_TOOLS, word) && PACKAGE_TOOLS[word]!.includes(tool)));
}

function isAddedByBuild({ history = [], files = {} }: Image, name: string): boolean {
  return (
    history.some(
      ({ createdBy }) => !/\b(CMD|ENTRYPOINT|HEALTHCHECK|LABEL)\b/.test(createdBy) && provides(createdBy, name),
    ) ||
    Object.keys(files).some((path) => baseName(path) === name) ||
    provides(files[PACKAGES_FILE]?.text ?? '', name)
  );
}

/** Returns the optional tools of an image as it was pulled, or null if they are not known. */
/** Returns null for an image that the catalogue lacks. */
export function toolsOf(image: Pick<Image, 'origin'>): string[] | null {
  const metadata = metadataOfImage(image);
  if (!metadata) return null;
  const { tag } = originOf(image);
  const isAlpine = tag.includes('alpine');
  const isSmall = isAlpine || tag.includes('slim');
  return [
    ...BASE_TOOLS[isAlpine ? 'alpine' : metadata.base],
    ...metadata.tools.filter((tool) => !isSmall || !tool.endsWith('?')).map((tool) => tool.replace('?', '')),
    ...[...metadata.entrypoint, ...metadata.command.slice(0, 1), ...metadata.executables].map(baseName),
  ];
}
