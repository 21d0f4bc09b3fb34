/**
 * The `HostConfig` flags of `docker run` and `docker create`: devices, namespaces, weights, limits and so on. Settings
 * that are not simulated are still validated and sent, and the daemon warns that it discarded them.
 * Source: `cli: cli/command/container/opts.go` (`addFlags`, `parse`).
 */

import { parseMemoryBytes } from '../../../lib/memory-bytes.ts';
import { type Flag, listFlag, parsed, unparsable } from '../../flags/flag.ts';
import { flagLines } from '../../flags/flag-lines.ts';
import { intFlag, mapFlag, stringFlag, stringListFlag } from '../../flags/flag-types.ts';
import { toRecord } from '../../opts/key-value.ts';
import { readTextFile } from '../../read-input.ts';
import { CommandFailure } from '../client.ts';
import type { CommandContext } from '../command.ts';

/** Maps a flag to the `HostConfig` field that takes its value unchanged. */
export const hostFields: Readonly<Record<string, string>> = {
  'blkio-weight': 'BlkioWeight',
  'cgroup-parent': 'CgroupParent',
  cgroupns: 'CgroupnsMode',
  cidfile: 'ContainerIDFile',
  'cpu-period': 'CpuPeriod',
  'cpu-quota': 'CpuQuota',
  'cpu-rt-period': 'CpuRealtimePeriod',
  'cpu-rt-runtime': 'CpuRealtimeRuntime',
  'cpu-shares': 'CpuShares',
  'cpuset-cpus': 'CpusetCpus',
  'cpuset-mems': 'CpusetMems',
  'device-cgroup-rule': 'DeviceCgroupRules',
  'dns-option': 'DnsOptions',
  'dns-search': 'DnsSearch',
  'group-add': 'GroupAdd',
  ipc: 'IpcMode',
  isolation: 'Isolation',
  link: 'Links',
  'memory-reservation': 'MemoryReservation',
  'memory-swap': 'MemorySwap',
  'oom-kill-disable': 'OomKillDisable',
  'oom-score-adj': 'OomScoreAdj',
  pid: 'PidMode',
  'pids-limit': 'PidsLimit',
  runtime: 'Runtime',
  'security-opt': 'SecurityOpt',
  'shm-size': 'ShmSize',
  ulimit: 'Ulimits',
  userns: 'UsernsMode',
  uts: 'UTSMode',
  'volume-driver': 'VolumeDriver',
  'volumes-from': 'VolumesFrom',
};

/** Flags with a syntax of their own. */
const customFlags = {
  annotation: mapFlag({ name: 'annotation', description: 'Annotations, for the runtime' }),
  blkioWeightDevice: pathRateFlag('blkio-weight-device', 'Weight of its block I/O on a device', 'Weight'),
  device: stringListFlag({ name: 'device', description: 'A device of the host for it' }),
  deviceReadBps: pathRateFlag('device-read-bps', 'Bytes per second that it may read from a device', 'Rate'),
  deviceReadIops: pathRateFlag('device-read-iops', 'Reads per second from a device', 'Rate'),
  deviceWriteBps: pathRateFlag('device-write-bps', 'Bytes per second that it may write to a device', 'Rate'),
  deviceWriteIops: pathRateFlag('device-write-iops', 'Writes per second to a device', 'Rate'),
  logDriver: stringFlag({ name: 'log-driver', description: 'What takes its log' }),
  logOpt: stringListFlag({ name: 'log-opt', description: 'Options for that' }),
  memorySwappiness: intFlag({
    name: 'memory-swappiness',
    default: -1,
    description: 'How readily it is swapped out (0 to 100)',
  }),
  storageOpt: stringListFlag({ name: 'storage-opt', description: 'Options for its storage' }),
  sysctl: sysctlFlag(),
  tmpfs: stringListFlag({ name: 'tmpfs', description: 'A folder to keep in memory' }),
};

/** Flags declared by their help lines. One that is not in `hostFields` is accepted but not sent, except `--gpus`. */
const plainFlags = flagLines(`
  --blkio-weight uint16  Weight of its block I/O, 10 to 1000; 0 for none (default 0)
  --cgroup-parent string  Control group above its own
  --cgroupns string  Namespace of its control group (host|private)
  --cidfile string  File to write its ID to
  --cpu-period int  Period of the CPU quota
  --cpu-quota int  CPU time in a period
  --cpu-rt-period int  Period of real-time CPU, in microseconds
  --cpu-rt-runtime int  Real-time CPU in a period, in microseconds
  -c, --cpu-shares int  Share of the CPUs, as a weight
  --cpuset-cpus string  CPUs to run on (0-3, 0,1)
  --cpuset-mems string  Memory nodes to use (0-3, 0,1)
  --device-cgroup-rule list  A rule for devices that it may use
  --dns-option list  Options for asking for names
  --dns-search list  Domains to look for names in
  --disable-content-trust  Do not check signatures (default true)
  --gpus gpu-request  GPUs for it ('all': all of them)
  --group-add list  Further groups
  --ip6 string  IPv6 address to give it (2001:db8::33)
  --ipc string  Its namespace of inter-process communication
  --isolation string  How it is kept apart
  --kernel-memory bytes  Memory of the kernel that it may use
  --link list  Another container to link to
  --link-local-ip list  Link-local addresses to give it
  --memory-reservation bytes  Memory that is kept for it
  --memory-swap bytes  Memory and swap together; '-1': as much swap as there is
  --oom-kill-disable  Do not kill it when memory runs out
  --oom-score-adj int  How readily it is killed then (-1000 to 1000)
  --pid string  Its namespace of processes
  --pids-limit int  Processes that it may have; -1: as many as it likes
  --runtime string  Runtime to use
  --security-opt list  Security options
  --shm-size bytes  Size of /dev/shm
  --ulimit ulimit  Limits of its processes (default [])
  --use-api-socket  Mount the daemon's socket, with credentials
  --userns string  Its namespace of users
  --uts string  Its namespace of host names
  --volume-driver string  What keeps its volumes
  --volumes-from list  Containers whose volumes it gets
`);

/** Defines a flag whose values are a device and a number, such as `/dev/sda:100`. */
function pathRateFlag(name: string, description: string, field: 'Weight' | 'Rate'): Flag<readonly object[]> {
  return listFlag({
    name,
    description,
    defaultText: '[]',
    parse: (text) => {
      const [path = '', value = ''] = text.split(':');
      if (!text.includes(':')) return unparsable(`bad format: ${text}`);
      if (!path.startsWith('/dev/')) return unparsable(`bad format for device path: ${text}`);
      if (name.endsWith('-bps')) {
        const bytes = parseMemoryBytes(value);
        if (!bytes.ok)
          return unparsable(
            `invalid rate for device: ${text}. The correct format is <device-path>:<number>[<unit>]. Number must be a positive integer. Unit is optional and can be kb, mb, or gb`,
          );
        return parsed({ Path: path, [field]: bytes.value });
      }
      if (!/^\d+$/.test(value))
        return unparsable(
          field === 'Weight'
            ? `invalid weight for device: ${text}`
            : `invalid rate for device: ${text}. The correct format is <device-path>:<number>. Number must be a positive integer`,
        );
      const number = Number(value);
      if (field === 'Weight' && number > 0 && (number < 10 || number > 1000))
        return unparsable(`invalid weight for device: ${text}`);
      return parsed({ Path: path, [field]: number });
    },
  });
}

/** Accepts only namespaced sysctls. Source: `cli: opts/opts.go` (`ValidateSysctl`). */
function sysctlFlag(): Flag<Readonly<Record<string, string>>> {
  const flag = mapFlag({ name: 'sysctl', description: 'Settings of the kernel for it' });
  return {
    ...flag,
    accept: (text, previous) =>
      text.includes('=') && NAMESPACED_SYSCTLS.test(text)
        ? flag.accept(text, previous)
        : unparsable(`sysctl '${text}' is not allowed`),
  };
}

const NAMESPACED_SYSCTLS =
  /^(kernel\.(msgmax|msgmnb|msgmni|sem|shmall|shmmax|shmmni|shm_rmid_forced)=|net\.|fs\.mqueue\.)/;

export const hostConfigFlags: readonly Flag<unknown>[] = [...Object.values(customFlags), ...plainFlags];

const flagNamed = (wanted: string): Flag<unknown> => plainFlags.find(({ name }) => name === wanted)!;

/** Returns the `HostConfig` fields that the flags set. */
export function hostConfigOf(context: CommandContext): Record<string, unknown> {
  const { flags, process } = context;
  const f = customFlags;
  // The daemon validates `--ipc`.
  const invalid = NAMESPACES.find(({ flag, modes }) => !modes.test(String(flags.get(flagNamed(flag)))));
  if (invalid) throw new CommandFailure(`--${invalid.flag}: invalid ${invalid.word} mode`);
  const devices = flags.get(f.device).map(parseDevice);
  if (flags.get(f.logDriver) === 'none' && flags.get(f.logOpt).length > 0)
    throw new CommandFailure('invalid logging opts for driver none');
  const securityOptions = flags.get(flagNamed('security-opt')) as readonly string[];
  const security = securityOptions.map((option) => parseSecurityOption(context, option));
  const given = plainFlags.filter((flag) => flags.changed(flag) && flag.name in hostFields);
  const { columns = 0, rows = 0 } = process.stdout.terminal ?? {};
  const gpus = flagNamed('gpus');
  return {
    ...Object.fromEntries(given.map((flag) => [hostFields[flag.name], flags.get(flag)])),
    ...(flags.changed(gpus) && { DeviceRequests: [gpuRequest(String(flags.get(gpus)))] }),
    Annotations: flags.get(f.annotation),
    BlkioWeightDevice: flags.get(f.blkioWeightDevice),
    BlkioDeviceReadBps: flags.get(f.deviceReadBps),
    BlkioDeviceReadIOps: flags.get(f.deviceReadIops),
    BlkioDeviceWriteBps: flags.get(f.deviceWriteBps),
    BlkioDeviceWriteIOps: flags.get(f.deviceWriteIops),
    ConsoleSize: [rows, columns],
    Devices: devices,
    LogConfig: { Type: flags.get(f.logDriver), Config: toRecord(flags.get(f.logOpt)) },
    MemorySwappiness: flags.get(f.memorySwappiness),
    SecurityOpt: security.filter((option) => option !== 'systempaths=unconfined'),
    StorageOpt: toRecord(flags.get(f.storageOpt)),
    Sysctls: flags.get(f.sysctl),
    Tmpfs: Object.fromEntries(flags.get(f.tmpfs).map((text) => cutAt(text, ':'))),
  };
}

/** Modes that a namespace flag takes, and the word by which docker calls them. */
const NAMESPACES: readonly { flag: string; word: string; modes: RegExp }[] = [
  { flag: 'pid', word: 'PID', modes: /^(host|container:.+)?$/ },
  { flag: 'uts', word: 'UTS', modes: /^(host)?$/ },
  { flag: 'userns', word: 'USER', modes: /^(host)?$/ },
  { flag: 'cgroupns', word: 'CGROUP', modes: /^(private|host)?$/ },
];

/** `label=disable`, `label:disable`, `no-new-privileges`; the profile of `seccomp=FILE` is sent whole. */
function parseSecurityOption({ process }: CommandContext, option: string): string {
  const { key = option, value = '' } =
    /^(?<key>[^=]*)=(?<value>.*)$/s.exec(option)?.groups ?? /^(?<key>[^:]*):(?<value>.*)$/s.exec(option)?.groups ?? {};
  if (value === '' && key !== 'no-new-privileges')
    throw new CommandFailure(`Invalid --security-opt: ${JSON.stringify(option)}`);
  if (key !== 'seccomp' || value === 'builtin' || value === 'unconfined') return option;
  const profile = readTextFile(process, value);
  if (!profile.ok) throw new CommandFailure(`opening seccomp profile (${value}) failed: ${profile.message}`);
  try {
    return `seccomp=${JSON.stringify(JSON.parse(profile.value))}`;
  } catch (error) {
    // Simplified: the error text comes from JavaScript's JSON parser.
    throw new CommandFailure(`compacting json for seccomp profile (${value}) failed: ${(error as Error).message}`);
  }
}

function cutAt(text: string, mark: string): [string, string] {
  const at = text.indexOf(mark);
  return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
}

/** `/dev/sda:/dev/xvda:rwm`; path in the container and mode may be left out. */
function parseDevice(text: string): Record<string, string> {
  const [onHost = '', second, third, more] = text.split(':');
  if (onHost === '' || more !== undefined) throw new CommandFailure(`bad format for path: ${text}`);
  if (third !== undefined && !isDeviceMode(third)) throw new CommandFailure(`bad mode specified: ${third}`);
  const isMode = third === undefined && second !== undefined && isDeviceMode(second);
  const inContainer = second === undefined || isMode ? onHost : second;
  if (!inContainer.startsWith('/')) throw new CommandFailure(`${inContainer} is not an absolute path`);
  return {
    PathOnHost: onHost,
    PathInContainer: inContainer,
    CgroupPermissions: third ?? (isMode ? second : 'rwm'),
  };
}

/** Read, write, mknod: each once. */
function isDeviceMode(text: string): boolean {
  return /^[rwm]+$/.test(text) && new Set(text).size === text.length;
}

/** Converts `--gpus` (`all`, a number, or `key=value` fields separated by commas) to a device request. */
function gpuRequest(text: string): Record<string, unknown> {
  const fields = Object.fromEntries(
    text.split(',').map((pair) => (pair.includes('=') ? cutAt(pair, '=') : ['count', pair])),
  );
  const count = fields.count ?? (fields.device === undefined ? '1' : '0');
  return {
    Driver: fields.driver ?? '',
    Count: count === 'all' ? -1 : Number(count),
    DeviceIDs: fields.device === undefined ? null : [fields.device],
    Capabilities: [['gpu']],
    Options: {},
  };
}
