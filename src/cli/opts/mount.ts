/**
 * Mounts of a service: `type=volume,source=data,target=/var/lib/data,readonly`.
 * Source: `cli: opts/mount.go`; errors checked against the real client.
 */

import type { Mount, MountType } from '../../docker/engine-api.ts';
import { parseBool } from '../../lib/go-template/go-strconv.ts';
import { orThrow, ParseError, type ParseResult, tryParse } from '../../lib/go-template/parse-result.ts';
import { parseMemoryBytes } from '../../lib/memory-bytes.ts';
import { resolvePath } from '../../shell/os/paths.ts';
import { parseCsv } from './csv.ts';
import { cut } from './cut.ts';
import { parseOctal } from './go-number.ts';
import { newerOptionNote } from './newer-options.ts';

/** Reads one `--mount`; `Source` stays as typed, see `withAbsoluteSource`. */
export function parseMount(text: string): ParseResult<Mount> {
  return tryParse(() => {
    const mount: Mount = { Type: 'volume' };
    for (const field of orThrow(parseCsv(text))) setField(mount, field);
    const problem = validateRequiredFields(mount) ?? validateOptionTypes(mount);
    if (problem !== null) throw new ParseError(problem);
    return mount;
  });
}

/** The keys that mean `true` if they stand alone. */
const SWITCHES = ['readonly', 'ro', 'volume-nocopy', 'bind-nonrecursive'];

function setField(mount: Mount, field: string): void {
  const { head, rest } = cut(field, '=');
  const key = head.toLowerCase();
  if (key === 'bind-create-src')
    throw new ParseError(newerOptionNote(key, 'Create the directory on the node first, and leave the option out.'));
  if (rest === null && !SWITCHES.includes(key))
    throw new ParseError(`invalid field '${field}' must be a key=value pair`);
  const value = rest ?? 'true';
  /** Parses the value. False and zero are left out of the request. */
  const read = <T>(parse: (text: string) => ParseResult<T>): T | undefined => {
    const result = parse(value);
    if (!result.ok) throw new ParseError(`invalid value for ${key}: ${value}`);
    return result.value || undefined;
  };
  if (key === 'type') mount.Type = value.toLowerCase() as MountType;
  else if (key === 'source' || key === 'src') mount.Source = value;
  else if (key === 'target' || key === 'dst' || key === 'destination') mount.Target = value;
  else if (key === 'readonly' || key === 'ro') {
    if (read(parseBool)) mount.ReadOnly = true;
    else delete mount.ReadOnly;
  } else if (key === 'consistency') mount.Consistency = value.toLowerCase();
  else if (key === 'bind-propagation') bindOptions(mount).Propagation = value.toLowerCase();
  else if (key === 'bind-nonrecursive') bindOptions(mount).NonRecursive = read(parseBool);
  else if (key === 'bind-recursive') setBindRecursive(mount, value);
  else if (key === 'volume-subpath') volumeOptions(mount).Subpath = value;
  else if (key === 'volume-nocopy') volumeOptions(mount).NoCopy = read(parseBool);
  else if (key === 'volume-label') volumeOptions(mount).Labels = withPair(volumeOptions(mount).Labels, value);
  else if (key === 'volume-driver') driverConfig(mount).Name = value;
  else if (key === 'volume-opt') driverConfig(mount).Options = withPair(driverConfig(mount).Options, value);
  else if (key === 'image-subpath') mount.ImageOptions = { Subpath: value };
  else if (key === 'tmpfs-size') tmpfsOptions(mount).SizeBytes = read(parseMemoryBytes);
  else if (key === 'tmpfs-mode') tmpfsOptions(mount).Mode = read(parseOctal);
  else throw new ParseError(`unexpected key '${key}' in '${field}'`);
}

function setBindRecursive(mount: Mount, value: string): void {
  const options = bindOptions(mount);
  if (value === 'disabled') options.NonRecursive = true;
  else if (value === 'writable') options.ReadOnlyNonRecursive = true;
  else if (value === 'readonly') options.ReadOnlyForceRecursive = true;
  else if (value !== 'enabled')
    throw new ParseError(
      `invalid value for bind-recursive: ${value} (must be "enabled", "disabled", "writable", or "readonly")`,
    );
}

function withPair(pairs: Record<string, string> | undefined, text: string): Record<string, string> | undefined {
  const { head, rest } = cut(text, '=');
  return head === '' ? pairs : { ...pairs, [head]: rest ?? '' };
}

function volumeOptions(mount: Mount): NonNullable<Mount['VolumeOptions']> {
  mount.VolumeOptions ??= { DriverConfig: {} };
  return mount.VolumeOptions;
}

const driverConfig = (mount: Mount) => volumeOptions(mount).DriverConfig!;

function bindOptions(mount: Mount): NonNullable<Mount['BindOptions']> {
  mount.BindOptions ??= {};
  return mount.BindOptions;
}

function tmpfsOptions(mount: Mount): NonNullable<Mount['TmpfsOptions']> {
  mount.TmpfsOptions ??= {};
  return mount.TmpfsOptions;
}

function validateRequiredFields(mount: Mount): string | null {
  if (!mount.Type) return 'type is required';
  return mount.Target ? null : 'target is required';
}

function validateOptionTypes(mount: Mount): string | null {
  const families = [
    ['volume', mount.VolumeOptions],
    ['image', mount.ImageOptions],
    ['bind', mount.BindOptions],
    ['tmpfs', mount.TmpfsOptions],
  ] as const;
  for (const [family, options] of families) {
    if (options && mount.Type !== family) return `cannot mix '${family}-*' options with mount type '${mount.Type}'`;
  }
  return validateBindRecursion(mount);
}

function validateBindRecursion(mount: Mount): string | null {
  const needs = (value: string, what: string): string =>
    `option 'bind-recursive=${value}' requires '${what}' to be specified in conjunction`;
  if (mount.BindOptions?.ReadOnlyNonRecursive && !mount.ReadOnly) return needs('writable', 'readonly');
  if (!mount.BindOptions?.ReadOnlyForceRecursive) return null;
  if (!mount.ReadOnly) return needs('readonly', 'readonly');
  return mount.BindOptions.Propagation === 'rprivate' ? null : needs('readonly', 'bind-propagation=rprivate');
}

/** Resolves a source that starts with a dot against the working directory. */
export function withAbsoluteSource(mount: Mount, cwd: string): Mount {
  return mount.Source?.startsWith('.') ? { ...mount, Source: resolvePath(cwd, mount.Source) } : mount;
}
