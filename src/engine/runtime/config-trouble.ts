/**
 * What a daemon says of containers that it cannot make, or cannot start. Managers look at none of it: they accept the service, and its
 * tasks are rejected or fail on their nodes. `moby: daemon/container.go verifyContainerSettings`, `daemon_unix.go
 * verifyPlatformContainerResources`; `runc: libcontainer/configs/validate`; words as recorded.
 */
import { type ContainerConfig, carriedList, type Image, logConfigOf } from './container.ts';
import { mountTrouble } from './mount-trouble.ts';
import { stopSignalTrouble } from './signals.ts';
import { userTrouble } from './users.ts';

const LEAST_MEMORY_BYTES = 6 * 2 ** 20;

/** `capabilities(7)` */
const CAPABILITIES = new Set(
  [
    'ALL AUDIT_CONTROL AUDIT_READ AUDIT_WRITE BLOCK_SUSPEND BPF CHECKPOINT_RESTORE CHOWN DAC_OVERRIDE DAC_READ_SEARCH',
    'FOWNER FSETID IPC_LOCK IPC_OWNER KILL LEASE LINUX_IMMUTABLE MAC_ADMIN MAC_OVERRIDE MKNOD NET_ADMIN NET_BIND_SERVICE',
    'NET_BROADCAST NET_RAW PERFMON SETFCAP SETGID SETPCAP SETUID SYSLOG SYS_ADMIN SYS_BOOT SYS_CHROOT SYS_MODULE SYS_NICE',
    'SYS_PACCT SYS_PTRACE SYS_RAWIO SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG WAKE_ALARM',
  ].flatMap((names) => names.split(' ')),
);

const JSON_FILE_OPTION = /^(max-(file|size|buffer-size)|compress|(labels|env)(-regex)?|tag|mode|cache-.+)$/;

/** Settings of the kernel of which each container has its own. */
const NAMESPACED_SYSCTL = /^(net\.|fs\.mqueue\.|kernel\.(msg|sem$|shm|domainname$))/;

/** Why no such container can be made on a machine with so many CPUs, or null. */
export function creationTrouble(config: ContainerConfig, cpus: number): string | null {
  const { workingDir, stopSignal, mounts, carried } = config;
  if (workingDir !== '' && !workingDir.startsWith('/'))
    return `the working directory '${workingDir}' is invalid, it needs to be an absolute path`;
  if (carried?.Isolation && carried.Isolation !== 'default') return `invalid isolation '${carried.Isolation}' on linux`;
  return (
    stopSignalTrouble(stopSignal) ??
    capabilityTrouble(config, 'CapAdd') ??
    capabilityTrouble(config, 'CapDrop') ??
    limitTrouble(config, cpus) ??
    logOptionTrouble(config) ??
    mountTrouble(mounts)
  );
}

/** Why the process of such a container cannot be set up, or null. */
export function startTrouble(config: ContainerConfig, image: Image): string | null {
  return userTrouble(image, config.user, carriedList(config, 'GroupAdd')) ?? sysctlTrouble(config);
}

function capabilityTrouble(config: ContainerConfig, field: 'CapAdd' | 'CapDrop'): string | null {
  const unknown = carriedList(config, field)
    .map((name) => name.toUpperCase().replace(/^CAP_/, ''))
    .find((name) => !CAPABILITIES.has(name));
  return unknown === undefined ? null : `invalid ${field}: unknown capability: "CAP_${unknown}"`;
}

function limitTrouble({ memoryBytes, nanoCpus }: ContainerConfig, cpus: number): string | null {
  if (memoryBytes !== 0 && memoryBytes < LEAST_MEMORY_BYTES) return 'Minimum memory limit allowed is 6MB';
  if (nanoCpus >= 0 && nanoCpus <= cpus * 1e9) return null;
  return `Range of CPUs is from 0.01 to ${cpus}.00, as there are only ${cpus} CPUs available`;
}

/** Simplified: other drivers than the usual one take any option. */
function logOptionTrouble(config: ContainerConfig): string | null {
  const { driver, options } = logConfigOf(config);
  const unknown = Object.keys(options).find((name) => !JSON_FILE_OPTION.test(name));
  return driver !== 'json-file' || unknown === undefined
    ? null
    : `unknown log opt '${unknown}' for json-file log driver`;
}

function sysctlTrouble({ carried }: ContainerConfig): string | null {
  const shared = Object.keys(carried?.Sysctls ?? {}).find((name) => !NAMESPACED_SYSCTL.test(name));
  if (shared === undefined) return null;
  return `failed to create shim task: OCI runtime create failed: runc create failed: sysctl "${shared}" is not in a separate kernel namespace: unknown`;
}
