/**
 * Reads from a failed command's output which dependency (a `Lack`) is missing, such as a file, service or free port.
 */
import type { CommandTrace, Lack } from '../../../protocol/sheet-trial.ts';
import { isInit, isJoin, normalizeCommand } from '../command-shapes.ts';
import { COMPOSE_NAMES } from '../file-shapes.ts';

const HOME = '/home/docker';

/**
 * The error message for each kind of dependency. The group that matches captures its name. Some kinds are a missing
 * state: `vacancy` is a free service name or port, `demotion` and `departure` must precede `node rm`, and an `outsider`
 * is a host in no swarm.
 */
const MESSAGES: readonly (readonly [Lack['kind'], RegExp])[] = [
  ['repository', /unable to access '([^']+)'/],
  ['manager', /not a swarm manager/],
  ['vacancy', /already in use by service '([\w.-]+)'|service ([\w.-]+) already exists/],
  ['worker', /attempting to leave the swarm on a node that is participating as a manager/],
  ['container-name', /container name "\/([\w.-]+)" is already in use/],
  ['host-port', /:(\d+) failed: port is already allocated|failed to bind host port \D*[\d.]+:(\d+)/],
  ['demotion', /node (\w+) is a cluster manager/],
  ['departure', /node (\w+) is not down/],
  ['address', /(?:Could not resolve host(?:name)?|bad address|resolve host address|can't resolve):? ['‘]?([\w.-]*\w)/],
  [
    'address',
    /ping: ([\w.-]+): (?:Name or|Temporary)|Failed to connect to ([\w.-]+)|remote host \(([\d.]+)\)|^PING ([\w.-]+)/m,
  ],
  ['node', /node ([\w.-]+) not found|[Nn]o such node: ([\w.-]+)|Docker machine "([\w.-]+)" does not exist/],
  ['service', /service ([\w.-]+) not found|[Nn]o such (?:task or )?service: ([\w.-]+)/],
  ['container', /No such (?:container|object): ([\w.-]+)/],
  ['network', /network "?([\w.-]+)"? (?:not found|is declared as external)|No such network: ([\w.-]+)/],
  ['stack', /[Nn]othing found in stack: ([\w.-]+)/],
  [
    'object',
    /(?:secret|config) not found: ([\w.-]+)|(?:secret|config) ([\w.-]+) not found|No such (?:image|secret|config): ([\w./-]+)/,
  ],
];
const MISSING_FILE =
  /([^\s'":]+)['"]?: no such file or directory|path "([^"]+)" not found|env file (\S+) not found|source path does not exist: (\S+)|stat (\S+): file does not exist/i;

const USES_LISTED_CONTAINERS = /\$\(docker (container )?(ps|ls)\b|^docker (container )?(ps|ls)\b.*\| ?xargs /;
const PUSHED_TO = /push refers to repository \[docker\.io\/(?!library\/)([\w.-]+)\//;

export function missingDependencyOf(line: string, { lines, directory, unset }: CommandTrace): Lack | undefined {
  const command = normalizeCommand(line);
  const output = lines.slice(-40).join('\n');
  if (unset[0]) return { kind: 'variable', name: unset[0].name };
  if ((isJoin(command) || isInit(command)) && output.includes('already part of a swarm'))
    return { kind: 'outsider', name: '' };
  for (const [kind, pattern] of MESSAGES) {
    const match = pattern.exec(output);
    if (match) return { kind, name: match.slice(1).join('') };
  }
  if (USES_LISTED_CONTAINERS.test(command) && output.includes('requires at least'))
    return { kind: 'containers', name: '' };
  const account = output.includes('access to the resource is denied') && PUSHED_TO.exec(output)?.[1];
  if (account) return { kind: 'login', name: account };
  if (output.includes('no configuration file provided')) return { kind: 'file', name: COMPOSE_NAMES[0]! };
  const path = MISSING_FILE.exec(output)
    ?.slice(1)
    .join('')
    .replace(/^\.\/|\/$/g, '');
  // A path inside a container is not reported, because the sheet's folder cannot supply it.
  if (!path || /^docker (container )?exec /.test(command)) return undefined;
  const name = path.startsWith(`${directory}/`) ? path.slice(directory.length + 1) : path.replace(`${HOME}/`, '~/');
  return name.startsWith('/') ? missingDirectory(output) : { kind: 'file', name };
}

/** Returns the missing source directory of a bind mount. A path whose name has a dot is taken for a file. */
export function missingDirectory(error: string): Lack | undefined {
  const name = /bind source path does not exist: ((?:\/[\w.-]+)*\/[\w-]+)\/?(?!\S)/.exec(error)?.[1];
  return name ? { kind: 'directory', name } : undefined;
}

const NAMED_TARGET =
  /(?:^curl.* -[a-zA-Z]*o|^wget.* -[a-zA-Z]*O| --output(?:-document)?| >)[ =]?["']?([\w~./][\w./-]*)/;
const DOWNLOADED = /^(?:curl|wget)(?: .*?(https?:\/\/[^\s"']+)|(?: -\w+)* ((?:[\w-]+\.)+[a-z]{2,}\/[^\s"']+))/;
const KEEPS_REMOTE_NAME = /^wget (?!.*-[a-zA-Z]*O ?-)|^curl.* (-[a-zA-Z]*O|--remote-name)/;

/** Returns the URL and the target file of a download by `curl` or `wget`. */
export function downloadOf(line: string): { url: string; path: string } | undefined {
  const command = normalizeCommand(line);
  const [, whole, schemeless] = DOWNLOADED.exec(command) ?? [];
  const url = whole ?? (schemeless && `https://${schemeless}`);
  const remoteName = KEEPS_REMOTE_NAME.test(command) ? /\/\/.+\/(\w[\w.-]*)/.exec(url ?? '')?.[1] : undefined;
  const path = NAMED_TARGET.exec(command)?.[1] ?? remoteName;
  return url && path ? { url, path: path.replace(/^\.\//, '') } : undefined;
}

/** The variables that a command reads and does not set. Those in single quotes are for another shell. */
export function variablesOf(line: string): string[] {
  const text = line.replace(/"(?:\\.|[^"\\])*"|'[^']*'/g, (quoted) => (quoted.startsWith("'") ? '' : quoted));
  const assigned = new Set(text.match(/\b\w+(?==)|(?<=\b(?:for|read) )\w+/g));
  const names = [...text.matchAll(/(?<![\\$])\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g)].map(
    ([, bare, braced]) => bare ?? braced!,
  );
  return [...new Set(names)].filter((name) => !assigned.has(name) && !/^(RANDOM|SECONDS|E?UID)$/.test(name));
}
