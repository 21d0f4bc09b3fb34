/**
 * The flags of `docker run` and `docker create`, and the request built from them. `host-config.ts` has the `HostConfig`
 * flags.
 * Source: `cli: cli/command/container/opts.go` (`addFlags`, `parse`).
 */

import type { Mount, NetworkAttachmentConfig } from '../../../docker/engine-api.ts';
import { parseDuration } from '../../../lib/go-template/go-duration.ts';
import { parseMemoryBytes } from '../../../lib/memory-bytes.ts';
import { resolvePath } from '../../../shell/os/paths.ts';
import type { Process } from '../../../shell/process.ts';
import { type Flag, listFlag, valueFlag } from '../../flags/flag.ts';
import { boolFlag, intFlag, stringFlag, stringListFlag } from '../../flags/flag-types.ts';
import { canonicalCapabilities } from '../../opts/capability.ts';
import { readVariables } from '../../opts/environment.ts';
import { parseExtraHost } from '../../opts/host-entry.ts';
import { parseEnv, parseLabel, toRecord } from '../../opts/key-value.ts';
import { parseMount, withAbsoluteSource } from '../../opts/mount.ts';
import { parseNanoCpus } from '../../opts/nano-cpus.ts';
import { parseNetworkAttachment } from '../../opts/network-attachment.ts';
import { parseExposed, parsePortBindings } from '../../opts/port-binding.ts';
import { readTextFile } from '../../read-input.ts';
import { CommandFailure, orFail } from '../client.ts';
import type { CommandContext } from '../command.ts';
import { hostConfigFlags, hostConfigOf } from './host-config.ts';

function duration(name: string, description: string): Flag<number | null> {
  return valueFlag<number | null>({
    name,
    description,
    valueWord: 'duration',
    default: null,
    defaultText: '0s',
    parse: parseDuration,
  });
}

/** Shared by both commands. */
export const containerFlags = {
  addHost: listFlag({
    name: 'add-host',
    description: 'Name of a host and its address (host:ip)',
    parse: parseExtraHost,
  }),
  attach: stringListFlag({ name: 'attach', shorthand: 'a', description: 'Attach to STDIN, STDOUT or STDERR' }),
  capAdd: stringListFlag({ name: 'cap-add', description: 'Linux capabilities to add' }),
  capDrop: stringListFlag({ name: 'cap-drop', description: 'Linux capabilities to drop' }),
  cpus: valueFlag({
    name: 'cpus',
    description: 'CPUs it may use at most',
    valueWord: 'decimal',
    default: 0,
    parse: parseNanoCpus,
  }),
  dns: stringListFlag({ name: 'dns', description: 'Servers to ask for names' }),
  domainname: stringFlag({ name: 'domainname', description: 'NIS domain of the container' }),
  entrypoint: stringFlag({ name: 'entrypoint', description: "Run this instead of the image's ENTRYPOINT" }),
  env: listFlag({ name: 'env', shorthand: 'e', description: 'Environment variables', parse: parseEnv }),
  envFile: stringListFlag({ name: 'env-file', description: 'Files with environment variables' }),
  expose: stringListFlag({ name: 'expose', description: 'A port, or a range of ports, that it listens on' }),
  healthCmd: stringFlag({ name: 'health-cmd', description: 'Command that checks its health' }),
  healthInterval: duration('health-interval', 'Time between two checks (ms|s|m|h)'),
  healthRetries: intFlag({ name: 'health-retries', description: 'Failed checks in a row until it is unhealthy' }),
  healthStartPeriod: duration('health-start-period', 'Time to come up, in which failures do not count (ms|s|m|h)'),
  healthStartInterval: duration('health-start-interval', 'Time between two checks while it comes up (ms|s|m|h)'),
  healthTimeout: duration('health-timeout', 'Time that a check may take (ms|s|m|h)'),
  hostname: stringFlag({ name: 'hostname', shorthand: 'h', description: 'Host name of the container' }),
  init: boolFlag({ name: 'init', description: 'Run a small init in front of the command' }),
  interactive: boolFlag({ name: 'interactive', shorthand: 'i', description: 'Keep standard input open' }),
  ip: stringFlag({ name: 'ip', description: 'IPv4 address to give it (172.30.100.104)' }),
  label: listFlag({ name: 'label', shorthand: 'l', description: 'Labels of the container', parse: parseLabel }),
  labelFile: stringListFlag({ name: 'label-file', description: 'Files with labels, one a line' }),
  macAddress: stringFlag({ name: 'mac-address', description: 'MAC address of the container (92:d0:c6:0a:29:33)' }),
  memory: valueFlag({
    name: 'memory',
    shorthand: 'm',
    description: 'Memory it may use at most',
    valueWord: 'bytes',
    default: 0,
    parse: parseMemoryBytes,
  }),
  mount: listFlag({
    name: 'mount',
    valueWord: 'mount',
    description: 'A file system to mount in it',
    parse: parseMount,
  }),
  name: stringFlag({ name: 'name', description: 'Name of the container' }),
  network: listFlag({
    name: 'network',
    valueWord: 'network',
    description: 'Network to join',
    parse: parseNetworkAttachment,
  }),
  net: listFlag({
    name: 'net',
    valueWord: 'network',
    description: 'Network to join',
    parse: parseNetworkAttachment,
    hidden: true,
  }),
  networkAlias: stringListFlag({ name: 'network-alias', description: 'Further names in its network' }),
  noHealthcheck: boolFlag({ name: 'no-healthcheck', description: "Do not run the image's health check" }),
  platform: stringFlag({ name: 'platform', description: 'Platform of the image, where it has several' }),
  privileged: boolFlag({ name: 'privileged', description: 'Give it all rights' }),
  publish: stringListFlag({
    name: 'publish',
    shorthand: 'p',
    description: "Make a container's port reachable on the host (HOST_PORT:CONTAINER_PORT)",
  }),
  publishAll: boolFlag({
    name: 'publish-all',
    shorthand: 'P',
    description: "Open all its exposed ports on the host, at ports of the host's choice",
  }),
  pull: stringFlag({
    name: 'pull',
    default: 'missing',
    description: 'When to pull the image ("always", "missing", "never")',
    values: ['always', 'missing', 'never'],
  }),
  quiet: boolFlag({ name: 'quiet', shorthand: 'q', description: 'Say nothing of pulling' }),
  readOnly: boolFlag({ name: 'read-only', description: 'Mount its root file system read-only' }),
  restart: stringFlag({
    name: 'restart',
    default: 'no',
    description: 'When to start it again',
    values: ['always', 'no', 'on-failure', 'unless-stopped'],
  }),
  rm: boolFlag({ name: 'rm', description: 'Remove it, and its anonymous volumes, when it ends' }),
  stopSignal: stringFlag({ name: 'stop-signal', description: 'Signal that asks it to end' }),
  stopTimeout: intFlag({ name: 'stop-timeout', description: 'Seconds from that signal to the kill' }),
  tty: boolFlag({ name: 'tty', shorthand: 't', description: 'Give it a pseudo-TTY' }),
  user: stringFlag({ name: 'user', shorthand: 'u', description: 'User (format: "<name|uid>[:<group|gid>]")' }),
  volume: stringListFlag({
    name: 'volume',
    shorthand: 'v',
    description: 'A volume or a directory of the host to mount in it',
  }),
  workdir: stringFlag({ name: 'workdir', shorthand: 'w', description: 'Working directory in the container' }),
};

/** All flags, for help and parsing. */
export const allContainerFlags: readonly Flag<unknown>[] = [
  ...Object.values(containerFlags),
  ...hostConfigFlags,
  // Declared only here, because in other commands -h also means help.
  boolFlag({ name: 'help', description: 'Print this' }),
];

/**
 * Returns the streams to attach: those of `--attach`, or by default the output, plus the input if interactive. A
 * detached container gets none.
 */
export function wantedStreams(
  { flags }: CommandContext,
  isDetached = false,
): { stdin: boolean; stdout: boolean; stderr: boolean } {
  const named = flags.get(containerFlags.attach).map((name) => name.toLowerCase());
  if (isDetached) return { stdin: false, stdout: false, stderr: false };
  const all = named.length === 0;
  return {
    stdin: all ? flags.get(containerFlags.interactive) : named.includes('stdin'),
    stdout: all || named.includes('stdout'),
    stderr: all || named.includes('stderr'),
  };
}

/** Builds the body of `POST /containers/create`, and throws `CommandFailure` for conflicting flags. */
export function createBody(context: CommandContext, isDetached: boolean): Record<string, unknown> {
  const { flags, args, process } = context;
  const get = flags.get.bind(flags);
  const f = containerFlags;
  const mac = get(f.macAddress);
  if (mac !== '' && !isMacAddress(mac)) throw new CommandFailure(`${mac} is not a valid mac address`);
  const ports = orFail(parsePortBindings(get(f.publish)));
  const exposed = orFail(parseExposed(get(f.expose)));
  const environment = orFail(readVariables(process, get(f.envFile), get(f.env)));
  const labelsFromFiles = readLabels(process, get(f.labelFile));
  const host = hostConfigOf(context);
  const restart = restartPolicy(get(f.restart));
  const health = healthcheck(context);
  if (get(f.rm) && restart.Name !== 'no' && restart.Name !== '')
    throw new CommandFailure('conflicting options: cannot specify both --restart and --rm');
  const networks = networksOf(context);
  const binds = get(f.volume).filter((text) => text.includes(':'));
  const anonymous = get(f.volume).filter((text) => !text.includes(':'));
  const streams = wantedStreams(context, isDetached);
  const [image = '', ...command] = args;
  const entrypoint = get(f.entrypoint);
  return {
    Hostname: get(f.hostname),
    Domainname: get(f.domainname),
    User: get(f.user),
    AttachStdin: streams.stdin,
    AttachStdout: streams.stdout,
    AttachStderr: streams.stderr,
    ExposedPorts: Object.fromEntries([...Object.keys(ports), ...exposed].map((port) => [port, {}])),
    Tty: get(f.tty),
    OpenStdin: get(f.interactive),
    // An attached stdin closes when the first client disconnects.
    StdinOnce: get(f.interactive) && streams.stdin,
    Env: environment,
    Cmd: command.length > 0 ? command : null,
    Image: image,
    Volumes: Object.fromEntries(anonymous.map((path) => [path, {}])),
    WorkingDir: get(f.workdir),
    Entrypoint: flags.changed(f.entrypoint) ? [entrypoint] : null,
    Labels: toRecord([...labelsFromFiles, ...get(f.label)]),
    ...(get(f.stopSignal) !== '' && { StopSignal: get(f.stopSignal) }),
    ...(flags.changed(f.stopTimeout) && { StopTimeout: get(f.stopTimeout) }),
    ...(health && { Healthcheck: health }),
    HostConfig: {
      ...host,
      ...(flags.get(f.init) && { Init: true }),
      Binds: binds.length > 0 ? binds.map((text) => absoluteBind(text, process.cwd)) : null,
      NetworkMode: networks.mode,
      PortBindings: ports,
      PublishAllPorts: get(f.publishAll),
      RestartPolicy: restart,
      AutoRemove: get(f.rm),
      ExtraHosts: get(f.addHost),
      Dns: get(f.dns),
      CapAdd: canonicalCapabilities(get(f.capAdd)),
      CapDrop: canonicalCapabilities(get(f.capDrop)),
      Privileged: get(f.privileged),
      ReadonlyRootfs: get(f.readOnly),
      Memory: get(f.memory),
      NanoCpus: get(f.cpus),
      ...(get(f.mount).length > 0 && {
        Mounts: get(f.mount).map((mount: Mount) => withAbsoluteSource(mount, process.cwd)),
      }),
    },
    NetworkingConfig: { EndpointsConfig: networks.endpoints },
  };
}

/** Labels of `--label-file`: one a line; empty lines and comments are skipped. */
function readLabels(process: Process, files: readonly string[]): string[] {
  const labels: string[] = [];
  for (const file of files) {
    const text = orFail(readTextFile(process, file));
    for (const line of text.split('\n')) {
      const label = line.trim();
      if (label === '' || label.startsWith('#')) continue;
      labels.push(orFail(parseLabel(label)));
    }
  }
  return labels;
}

/** Parses a value of `--restart`, such as `on-failure:5`. */
export function restartPolicy(text: string): { Name: string; MaximumRetryCount: number } {
  const [name = '', count, more] = text.split(':');
  if (text !== '' && name === '')
    throw new CommandFailure('invalid restart policy format: no policy provided before colon');
  if (more !== undefined) throw new CommandFailure('invalid restart policy format');
  if (count !== undefined && !/^\d+$/.test(count))
    throw new CommandFailure('invalid restart policy format: maximum retry count must be an integer');
  return { Name: name, MaximumRetryCount: Number(count ?? 0) };
}

function healthcheck({ flags }: CommandContext): Record<string, unknown> | null {
  const f = containerFlags;
  const given = [
    f.healthCmd,
    f.healthInterval,
    f.healthRetries,
    f.healthStartPeriod,
    f.healthStartInterval,
    f.healthTimeout,
  ];
  const isGiven = given.some((flag) => flags.changed(flag as Flag<unknown>));
  if (flags.get(f.noHealthcheck) && isGiven)
    throw new CommandFailure('--no-healthcheck conflicts with --health-* options');
  if (flags.get(f.noHealthcheck)) return { Test: ['NONE'] };
  if (!isGiven) return null;
  const command = flags.get(f.healthCmd);
  return {
    ...(command !== '' && { Test: ['CMD-SHELL', command] }),
    Interval: flags.get(f.healthInterval) ?? 0,
    Timeout: flags.get(f.healthTimeout) ?? 0,
    StartPeriod: flags.get(f.healthStartPeriod) ?? 0,
    StartInterval: flags.get(f.healthStartInterval) ?? 0,
    Retries: flags.get(f.healthRetries),
  };
}

/** The endpoint settings of one container on one network. */
interface Endpoint {
  Aliases?: readonly string[];
  IPAMConfig?: { IPv4Address: string };
  MacAddress?: string;
}

/** Parses the `--network` flags. The first is the network mode, and separate alias and address flags apply to it. */
function networksOf({ flags }: CommandContext): { mode: string; endpoints: Record<string, Endpoint> } {
  const f = containerFlags;
  const wanted: readonly NetworkAttachmentConfig[] = [...flags.get(f.network), ...flags.get(f.net)];
  const endpoints: Record<string, Endpoint> = {};
  for (const [index, { Target = '', Aliases }] of (wanted.length > 0 ? wanted : [{ Target: 'default' }]).entries()) {
    if (Target in endpoints) throw new CommandFailure(`network "${Target}" is specified multiple times`);
    const aliases = [...(index === 0 ? flags.get(f.networkAlias) : []), ...(Aliases ?? [])];
    if (aliases.length > 0 && !isUserDefined(Target)) throw new CommandFailure(NO_ALIASES);
    const ip = index === 0 ? flags.get(f.ip) : '';
    const mac = index === 0 ? flags.get(f.macAddress) : '';
    endpoints[Target] = {
      ...(aliases.length > 0 && { Aliases: aliases }),
      ...(ip !== '' && { IPAMConfig: { IPv4Address: ip } }),
      ...(mac !== '' && { MacAddress: mac.trim() }),
    };
  }
  const targets = wanted.map(({ Target = '' }) => Target);
  if (targets.some(isUserDefined) && !targets.every(isUserDefined))
    throw new CommandFailure('conflicting options: cannot attach both user-defined and non-user-defined network-modes');
  return { mode: wanted[0]?.Target ?? 'default', endpoints };
}

/** 6, 8 or 20 bytes. Source: Go `net: mac.go`. */
function isMacAddress(text: string): boolean {
  return /^([0-9a-f]{2}([:-])([0-9a-f]{2}\2){4}[0-9a-f]{2}|([0-9a-f]{2}:){7}[0-9a-f]{2}|([0-9a-f]{2}:){19}[0-9a-f]{2}|([0-9a-f]{4}\.){2,3}[0-9a-f]{4})$/i.test(
    text.trim(),
  );
}

const NO_ALIASES = 'network-scoped aliases are only supported for user-defined networks';

function isUserDefined(network: string): boolean {
  return !['default', 'bridge', 'host', 'none', ''].includes(network) && !network.startsWith('container:');
}

function absoluteBind(text: string, cwd: string): string {
  return text.startsWith('.') ? text.replace(/^[^:]*/, (source) => resolvePath(cwd, source)) : text;
}
