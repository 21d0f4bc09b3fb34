/**
 * Loads one service, merging its env files into its environment and resolving its mount paths.
 * Source: `cli: cli/compose/loader/loader.go` (`LoadService`).
 */

import { orThrow, ParseError } from '../../lib/go-template/parse-result.ts';
import { cut } from '../opts/cut.ts';
import { parseEnvFile } from '../opts/key-value.ts';
import { extrasOf, type LoadContext } from './load-context.ts';
import { isWindowsAbsolute } from './mount-spec.ts';
import { absolutePath } from './paths.ts';
import { portAddressWarnings } from './port-addresses.ts';
import { decode } from './shape.ts';
import { type MountConfig, type ServiceConfig, serviceShape } from './stack-file.ts';
import type { Mapping } from './value.ts';

/** Throws `ParseError`. */
export function loadService(definition: Mapping, context: LoadContext): ServiceConfig {
  const service = orThrow(decode(serviceShape, definition));
  for (const warning of portAddressWarnings(definition)) context.warn(warning);
  return {
    ...service,
    environment: resolveEnvironment(service, context),
    volumes: service.volumes?.map((mount) => resolveMount(mount, context)) ?? null,
    extras: extrasOf(definition),
  };
}

/** Env files first, in their order, then the file's own variables. */
function resolveEnvironment(service: ServiceConfig, context: LoadContext): ServiceConfig['environment'] {
  const environment = new Map<string, string | null>();
  // A variable that is empty or has no value inherits the shell's value, if there is one.
  const add = (name: string, value: string | null) => environment.set(name, value || (context.lookup(name) ?? value));
  for (const name of service.env_file ?? []) {
    const path = absolutePath(context.workingDirectory, name);
    const text = orThrow(context.readFile(path));
    for (const line of orThrow(parseEnvFile(path, text, { get: context.lookup }))) {
      const { head, rest } = cut(line, '=');
      add(head, rest);
    }
  }
  for (const [name, value] of service.environment ?? []) add(name, value);
  return environment;
}

function resolveMount(mount: MountConfig, context: LoadContext): MountConfig {
  if (mount.type !== 'bind') return mount;
  if (mount.source === '') throw new ParseError('invalid mount config for type "bind": field Source must not be empty');
  const source = expandUser(mount.source, context);
  return { ...mount, source: isWindowsAbsolute(source) ? source : absolutePath(context.workingDirectory, source) };
}

/** `~` is the home directory, if there is one. */
function expandUser(path: string, { lookup, warn }: LoadContext): string {
  if (!path.startsWith('~')) return path;
  const home = lookup('HOME');
  if (home !== undefined) return home + path.slice(1);
  warn("cannot expand '~', because the environment lacks HOME");
  return path;
}
