/**
 * The daemon's checks of volumes and mounts. `moby: volume/local/local.go validateName`,
 * `volume/mounts/linux_parser.go`
 *
 * Simplified: a bind source that no shell has reported on exists, unless its name says otherwise (`/no/such`, `/missing`
 * ...). That covers system paths, a scenario's own services and clients outside the simulation.
 */
import type { HostFilesView } from '../../protocol/host-files.ts';
import type { ContainerMount } from './container.ts';

const NAME = /^[a-zA-Z0-9][a-zA-Z0-9_.-]+$/;
const ABSENT = /no[/_-]?such|does[/_-]?not[/_-]?exist|nonexist|missing|not[/_-]?found|nowhere/i;

/** The local driver's options, and the others that each requires. */
const OPTIONS: ReadonlyMap<string, readonly string[]> = new Map([
  ['type', ['device']],
  ['device', ['type']],
  ['o', ['device', 'type']],
  ['size', []],
]);

/** Returns an error if a local volume's name or options are invalid, or null. An empty name is valid. */
export function validateVolume(name: string, options: Readonly<Record<string, string>> = {}): string | null {
  const wrongName = name === '' ? null : validateVolumeName(name);
  if (wrongName !== null) return wrongName;
  const given = Object.keys(options);
  const unknown = given.find((option) => !OPTIONS.has(option));
  if (unknown !== undefined) return `create ${name}: invalid option: "${unknown}"`;
  const missing = given.flatMap((option) => OPTIONS.get(option)!).find((option) => !given.includes(option));
  if (missing !== undefined) return `create ${name}: missing required option: "${missing}"`;
  return given.includes('size') ? `create ${name}: quota size requested but no quota support` : null;
}

export function missingPlugin(volume: string, driver: string): string {
  return `create ${volume}: error looking up volume plugin ${driver}: plugin "${driver}" not found`;
}

function validateVolumeName(name: string): string | null {
  if (NAME.test(name)) return null;
  if (name.length === 1)
    return `create ${name}: volume name is too short, names should be at least two alphanumeric characters`;
  return `create ${name}: "${name}" includes invalid characters for a local volume name, only "[a-zA-Z0-9][a-zA-Z0-9_.-]" are allowed. If you intended to pass a host directory, use absolute path`;
}

export type BindSources = HostFilesView['sources'];

export function isMissing(source: string, sources: BindSources): boolean {
  return sources[source] === 'missing' || (sources[source] !== 'present' && ABSENT.test(source));
}

/** Returns an error for the first invalid mount, or null. */
export function validateMounts(
  mounts: readonly ContainerMount[],
  sources: BindSources,
  defaultDriver: unknown,
  drivers: readonly string[],
): string | null {
  const targets = new Set<string>();
  for (const { type, source, target, readOnly, options, makesSource, subpath, driver = defaultDriver } of mounts) {
    const invalid = (why: string): string => `invalid mount config for type "${type}": ${why}`;
    if (target === '/') return invalid("invalid specification: destination can't be '/'");
    if (!target.startsWith('/')) return invalid(`invalid mount path: '${target}' mount path must be absolute`);
    if (type === 'bind' && !makesSource && isMissing(source, sources))
      return invalid(`bind source path does not exist: ${source}`);
    if (type === 'npipe') return invalid('mount type unknown');
    if (type === 'volume' && source === '' && readOnly)
      return invalid('must not set ReadOnly mode when using anonymous volumes');
    if (subpath && source === '') return invalid('must not set Subpath when using anonymous volumes');
    if (subpath && /^\/|(^|\/)\.\.(\/|$)/.test(subpath))
      return invalid('subpath must be a relative path within the volume');
    const place = target.replace(/\/+$/, '');
    if (targets.has(place)) return `Duplicate mount point: ${target}`;
    targets.add(place);
    if (type === 'volume' && driver && !drivers.includes(String(driver))) return missingPlugin(source, String(driver));
    const problem = type === 'volume' && (driver || 'local') === 'local' ? validateVolume(source, options) : null;
    if (problem !== null) return problem;
  }
  return null;
}

/**
 * The executor's checks of a task's mounts, made before the daemon's. `moby:
 * daemon/cluster/executor/container/validate.go`
 */
export function validateTaskMounts(mounts: readonly ContainerMount[]): string | null {
  for (const { type, source, target } of mounts) {
    const isPath = source.startsWith('/');
    if (!target.startsWith('/')) return `invalid mount target, must be an absolute path: ${target}`;
    if (type === 'bind' && !isPath) return `invalid bind mount source, must be an absolute path: ${source}`;
    if (type === 'volume' && isPath) return `invalid volume mount source, must not be an absolute path: ${source}`;
    if (type === 'tmpfs' && source !== '') return 'invalid tmpfs source, source must be empty';
  }
  return null;
}
