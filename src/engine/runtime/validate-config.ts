/**
 * The daemon's checks when it creates or starts a container. Managers make none of them, so they accept the service,
 * and its tasks are rejected or fail on their nodes. `moby: daemon/container.go verifyContainerSettings`,
 * `daemon_unix.go verifyPlatformContainerResources`; `runc: libcontainer/configs/validate`; messages as recorded.
 */

import { validateBehaviourLabels } from '../../docker/behaviour/labels.ts';
import type { EarlierRules } from '../../protocol/earlier-rules.ts';
import type { Provisions } from '../../protocol/start.ts';
import { type ContainerConfig, carriedList, type Image } from './container.ts';
import type { ContainerFiles } from './container-files.ts';
import type { ImageLibrary } from './image-library.ts';
import { volumeDrivers } from './outside-storage.ts';
import { validateStopSignal } from './signals.ts';
import { validateUser } from './users.ts';
import { validateLogger, validateLogOptions } from './validate-logging.ts';
import { type BindSources, validateMounts } from './validate-mounts.ts';

const LEAST_MEMORY_BYTES = 6 * 2 ** 20;
/** `HOST_NAME_MAX` */
const LONGEST_HOSTNAME = 64;

/** `capabilities(7)` */
const CAPABILITIES = new Set(
  [
    'ALL AUDIT_CONTROL AUDIT_READ AUDIT_WRITE BLOCK_SUSPEND BPF CHECKPOINT_RESTORE CHOWN DAC_OVERRIDE DAC_READ_SEARCH',
    'FOWNER FSETID IPC_LOCK IPC_OWNER KILL LEASE LINUX_IMMUTABLE MAC_ADMIN MAC_OVERRIDE MKNOD NET_ADMIN NET_BIND_SERVICE',
    'NET_BROADCAST NET_RAW PERFMON SETFCAP SETGID SETPCAP SETUID SYSLOG SYS_ADMIN SYS_BOOT SYS_CHROOT SYS_MODULE SYS_NICE',
    'SYS_PACCT SYS_PTRACE SYS_RAWIO SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG WAKE_ALARM',
  ].flatMap((names) => names.split(' ')),
);

/** The sysctls that are namespaced per container. */
const NAMESPACED_SYSCTL = /^(net\.|fs\.mqueue\.|kernel\.(msg|sem$|shm|domainname$))/;

/** Returns an error if the container cannot be created on a machine with this many CPUs, or null. */
export function validateCreate(
  config: ContainerConfig,
  cpus: number,
  sources: BindSources,
  provisions: Provisions,
): string | null {
  const { workingDir, stopSignal, mounts, carried } = config;
  if (workingDir !== '' && !workingDir.startsWith('/'))
    return `the working directory '${workingDir}' is invalid, it needs to be an absolute path`;
  if (carried?.Isolation && carried.Isolation !== 'default') return `invalid isolation '${carried.Isolation}' on linux`;
  return (
    validateStopSignal(stopSignal) ??
    validateBehaviourLabels(config.labels) ??
    validateCapabilities(config, 'CapAdd') ??
    validateCapabilities(config, 'CapDrop') ??
    validateLimits(config, cpus) ??
    validateLogOptions(config, provisions.logPlugins) ??
    validateMounts(mounts, sources, carried?.VolumeDriver, volumeDrivers(provisions))
  );
}

/** Returns an error if the container's process cannot be set up, or null. */
export function validateStart(
  library: ImageLibrary,
  config: ContainerConfig,
  image: Image,
  earlier: EarlierRules,
): string | null {
  return (
    validateUser(library, image, earlier, config.user, carriedList(config, 'GroupAdd')) ??
    validateLogger(config) ??
    validateSysctls(config) ??
    validateHostname(config)
  );
}

function validateCapabilities(config: ContainerConfig, field: 'CapAdd' | 'CapDrop'): string | null {
  const unknown = carriedList(config, field)
    .map((name) => name.toUpperCase().replace(/^CAP_/, ''))
    .find((name) => !CAPABILITIES.has(name));
  return unknown === undefined ? null : `invalid ${field}: unknown capability: "CAP_${unknown}"`;
}

function validateLimits({ memoryBytes, nanoCpus }: ContainerConfig, cpus: number): string | null {
  if (memoryBytes !== 0 && memoryBytes < LEAST_MEMORY_BYTES) return 'Minimum memory limit allowed is 6MB';
  if (nanoCpus >= 0 && nanoCpus <= cpus * 1e9) return null;
  return `range of CPUs is from 0.01 to ${cpus}.00, as there are only ${cpus} CPUs available`;
}

function validateSysctls({ carried, mode }: ContainerConfig): string | null {
  const names = Object.keys(carried?.Sysctls ?? {});
  const shared = names.find((name) => !NAMESPACED_SYSCTL.test(name));
  if (shared !== undefined) return runcFailed(`sysctl "${shared}" is not in a separate kernel namespace`);
  const ofHost = mode === 'host' ? names.find((name) => name.startsWith('net.')) : undefined;
  return ofHost === undefined ? null : runcFailed(`sysctl "${ofHost}" not allowed in host network namespace`);
}

function validateHostname({ hostname }: ContainerConfig): string | null {
  if (hostname.length <= LONGEST_HOSTNAME) return null;
  return runcFailed('unable to start container process: error during container init: sethostname: invalid argument');
}

/** Wraps a runc error in the daemon's message. */
export function runcFailed(why: string): string {
  return `failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed: ${why}`;
}

/** Returns runc's refusal of an exec's working directory, or null. */
export function validateExecFolder(files: ContainerFiles, folder: string): { text: string; status: number } | null {
  const failure = 'OCI runtime exec failed: exec failed:';
  if (!folder.startsWith('/')) return { text: `${failure} Cwd must be an absolute path`, status: 128 };
  if (files.isFolder(folder)) return null;
  const reason = files.stat(folder) ? 'not a directory' : 'no such file or directory';
  const step = `chdir to cwd (${JSON.stringify(folder)}) set in config.json`;
  return { text: `${failure} unable to start container process: ${step} failed: ${reason}`, status: 127 };
}
