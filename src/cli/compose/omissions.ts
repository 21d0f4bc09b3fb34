/**
 * Finds the parts of stack files that work with `docker compose` but that `docker stack deploy` leaves out:
 * `depends_on`, variables that only `.env` sets, the address in a port such as `127.0.0.1:80:80`, and unsupported keys.
 * They are reported to the page, not printed.
 */

import type { Omissions } from '../../protocol/command-report.ts';
import { resolvePath } from '../../shell/os/paths.ts';
import { parsePortSpec } from '../opts/port.ts';
import { isSpecificAddress } from './port-addresses.ts';
import { parseDotEnv } from './project/dot-env.ts';
import { deprecatedProperties, unsupportedProperties } from './property-notes.ts';
import type { StackSource } from './source-files.ts';
import type { StackFile } from './stack-file.ts';
import { type Lookup, substitute } from './substitute.ts';
import { isMapping, type Value, valueAt } from './value.ts';
import { type VariableUse, variableUses } from './variable-uses.ts';

/** Returns the omissions by the services' names in the files. */
export function omissionsOf(source: StackSource, { services }: StackFile): Map<string, Omissions> {
  const { lookup } = source.context;
  const dotEnv = dotEnvOf(source);
  const configs = source.files.map(({ config }) => config);
  const warned = [...unsupportedProperties(configs), ...deprecatedProperties(configs).keys()];
  return new Map(
    [...services].map(([name, { depends_on, container_name: containerName }]) => {
      const definitions = source.files.map(({ config }) => valueAt(config, 'services', name));
      const ports = definitions.flatMap((definition) => textsIn(valueAt(definition, 'ports'), false));
      const variables = unreadVariables([...definitions, ...objectsUsedBy(definitions, source)], lookup, dotEnv);
      const ignored = warned.filter((key) => definitions.some((definition) => valueAt(definition, key) !== undefined));
      const addresses = addressesOf(ports, lookup);
      return [
        name,
        {
          dependsOn: depends_on ?? [],
          variables,
          addresses,
          ...(ignored.length > 0 && { ignored }),
          ...(containerName && { containerName }),
        },
      ];
    }),
  );
}

/** Returns the uses of variables that have neither a value nor a default. */
export function unsetVariables({ files, context: { lookup } }: StackSource): VariableUse[] {
  const configs = files.map(({ config }) => config);
  return variableUses(configs, lookup).filter(
    ({ name, form }) => (form === 'plain' || form === 'required') && lookup(name) === undefined,
  );
}

/** Returns the top-level definitions of the volumes, networks, secrets and configs that a service names. */
function objectsUsedBy(definitions: readonly (Value | undefined)[], { files }: StackSource): (Value | undefined)[] {
  return ['volumes', 'networks', 'secrets', 'configs'].flatMap((kind) => {
    const names = definitions.flatMap((definition) => {
      const uses = valueAt(definition, kind);
      return isMapping(uses) ? [...uses.keys()] : textsIn(uses, true).map((text) => text.replace(/:.*/, ''));
    });
    return files.flatMap(({ config }) => names.map((name) => valueAt(config, kind, name)));
  });
}

/** The variables that `docker compose` would read from the `.env` beside the first file. */
export function dotEnvOf({ context }: StackSource): ReadonlyMap<string, string> {
  const text = context.readFile(resolvePath(context.workingDirectory, '.env'));
  const variables = text.ok ? parseDotEnv(text.value, context.lookup, () => {}) : text;
  return variables.ok ? variables.value : new Map();
}

/** Returns the variables whose value in `.env` would have changed one of the strings. */
export function unreadVariables(
  values: readonly (Value | undefined)[],
  lookup: Lookup,
  dotEnv: ReadonlyMap<string, string>,
): string[] {
  const unread = new Set<string>();
  for (const text of dotEnv.size > 0 ? values.flatMap((value) => textsIn(value, true)) : []) {
    const usedNames: string[] = [];
    const deployed = substituteOrNull(text, (name) => {
      usedNames.push(name);
      return lookup(name);
    });
    for (const name of usedNames) {
      const withDotEnvValue: Lookup = (other) => lookup(other) ?? (other === name ? dotEnv.get(name) : undefined);
      if (substituteOrNull(text, withDotEnvValue) !== deployed) unread.add(name);
    }
  }
  return [...unread];
}

/** Returns the ports published on a specific address. The last entry for a port wins, as when files are merged. */
function addressesOf(ports: readonly string[], lookup: Lookup): Omissions['addresses'] {
  const byPort = new Map<number, string>();
  for (const text of ports) {
    const spec = parsePortSpec(substituteOrNull(text, lookup) ?? '');
    const port = spec.ok && spec.value.ports[0]?.PublishedPort;
    if (port) byPort.set(port, spec.value.ip);
  }
  return [...byPort].flatMap(([port, address]) => (isSpecificAddress(address) ? { address, port } : []));
}

function substituteOrNull(text: string, lookup: Lookup): string | null {
  const result = substitute(text, lookup);
  return result.ok ? result.value : null;
}

function textsIn(value: Value | undefined, entersMappings: boolean): string[] {
  if (typeof value === 'string') return [value];
  if (Array.isArray(value)) return value.flatMap((item) => textsIn(item, entersMappings));
  return entersMappings && isMapping(value) ? textsIn([...value.values()], true) : [];
}
