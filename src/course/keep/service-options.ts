/** Lists the settings of a service as a teacher types them, each with its check, and those that have none. */
import { t } from '@lingui/core/macro';
import type * as api from '../../docker/engine-api.ts';
import type { ServiceView } from '../../protocol/snapshot.ts';
import { quoted, serviceFlags } from '../../stacks/recreate/swarm-commands.ts';
import type { Check } from '../format/check.ts';
import { CONTAINER, FIELDS, LISTS, MAPS, SINGLE_VALUES } from '../trials/flag-paths.ts';
import type { InspectCheck } from '../trials/inspect-text.ts';
import { valuesAt } from '../trials/inspect-trial.ts';

export interface Option {
  /** The flag that sets it, with its value, or else the words of the container's command. */
  text: string;
  /** A new value replaces the option with the same key. */
  key: string;
  check: Check;
  /** Further checks, for a command's words or the fields of a flag's long form. */
  details?: readonly Check[];
}

/** The key of the container's command. */
export const COMMAND = 'command';

/** The fields that are checked, of each flag that has a long form. */
const LONG_FORMS: Readonly<Record<string, readonly string[]>> = {
  '--publish': ['published', 'target', 'protocol', 'mode'],
  '--network': ['name', 'alias'],
  '--mount': ['type', 'source', 'target', 'readonly'],
  '--secret': ['source', 'target'],
  '--config': ['source', 'target'],
};

/** Docker sets these labels itself. */
const DOCKERS_OWN = 'com.docker.';

const nameOf = (flag: string): string => flag.split(' ', 1)[0]!;

type Has = (path: string, is?: string | number | boolean) => InspectCheck;

export function optionsOf(spec: api.ServiceSpec, view: ServiceView, networks: readonly api.Network[]): Option[] {
  const { name: service, mode } = view;
  const has: Has = (path, is) => ({
    inspect: `/services/${service}`,
    field: `Spec.${path}`,
    ...(is !== undefined && { is }),
  });
  const { ContainerSpec: container = {}, Placement: placement } = spec.TaskTemplate;
  const noHealthCheck = has(`${CONTAINER}.Healthcheck.Test`, 'NONE');
  const single = serviceFlags(spec, networks).flatMap((text): Option | [] => {
    const key = nameOf(text);
    // Many commands are a right health check, so the teacher's is only an example.
    if (key === '--health-cmd')
      return option(text, { all: [has(`${CONTAINER}.Healthcheck.Test`), { not: noHealthCheck }] }, key);
    if (key === '--no-healthcheck') return option(key, noHealthCheck);
    if (key === '--entrypoint') return command(key, text, 'Command', container.Command);
    const path = SINGLE_VALUES[key] ?? FIELDS.find(({ flag, kind }) => flag === key && kind !== 'list')?.path;
    return path ? option(text, has(path, valuesAt(spec, path)[0] as string | number | boolean), key) : [];
  });
  function command(key: string, text: string, field: string, words: readonly string[] = []): Option {
    const path = `${CONTAINER}.${field}`;
    // An image's entrypoint adds its server before a long option, as in `redis --requirepass`.
    const spellings = key === COMMAND && words[1]?.startsWith('--') ? [words, words.slice(1)] : [words];
    const any = spellings.map((some): Check => ({ ...has(path), command: some.map(quoted).join(' ') }));
    const details = any.length > 1 ? [{ any }] : any;
    return { text, key, check: has(path), details };
  }
  return [
    ...(mode === 'replicated' ? [] : [option(`--mode ${mode}`, { service, mode })]),
    ...attachmentsOf(spec, view, networks, has),
    ...(container.Env ?? []).map((is) =>
      option(`--env ${is}`, has(`${CONTAINER}.Env`, is), `--env ${is.split('=')[0]}`),
    ),
    ...MAPS.flatMap(([flag, path]) =>
      Object.entries((valuesAt(spec, path)[0] ?? {}) as api.Labels)
        .filter(([key]) => !key.startsWith(DOCKERS_OWN))
        .map(([key, is]) => option(`${flag} ${key}=${is}`, has(`${path}.${key}`, is), `${flag} ${key}`)),
    ),
    ...LISTS.flatMap(([flag, path]) =>
      valuesAt(spec, path).map((is) => option(`${flag} ${is}`, has(path, String(is)))),
    ),
    ...(container.Hosts ?? []).map((line) =>
      option(`--host ${line.split(' ').toReversed().join(':')}`, has(`${CONTAINER}.Hosts`, line)),
    ),
    ...(placement?.Constraints ?? []).map((constraint) => {
      const [, key, operator, value] = /^\s*(.*?)\s*([=!]=)\s*(.*?)\s*$/.exec(constraint) ?? [];
      const spellings = [`${key}${operator}${value}`, `${key} ${operator} ${value}`, constraint];
      const any = [...new Set(spellings)].map((is) => has('TaskTemplate.Placement.Constraints', is));
      return option(`--constraint ${key}${operator}${value}`, { any });
    }),
    ...(placement?.Preferences ?? []).map(({ Spread }) => {
      const is = Spread?.SpreadDescriptor ?? '';
      return option(
        `--placement-pref spread=${is}`,
        has('TaskTemplate.Placement.Preferences.Spread.SpreadDescriptor', is),
      );
    }),
    ...single,
    ...(container.Args?.length ? [command(COMMAND, container.Args.map(quoted).join(' '), 'Args', container.Args)] : []),
  ];
}

const option = (text: string, check: Check, key = text): Option => ({ text, key, check });

/** The ports, networks, mounts, secrets and configs. */
function attachmentsOf(spec: api.ServiceSpec, view: ServiceView, networks: readonly api.Network[], has: Has): Option[] {
  const { name: service, stack, ports, mounts = [] } = view;
  const { ContainerSpec: container = {}, Networks: attached = [] } = spec.TaskTemplate;
  /** An option is written as `short` unless it has fields, which follow `long`. */
  const withFields = (short: string, long: string, check: Check, all: (false | [string, Check])[]): Option => {
    const fields = all.filter((field) => field !== false);
    const text = fields.length > 0 ? [long, ...fields.map(([field]) => field)].join(',') : short;
    return { text, key: short, check, details: fields.map(([, detail]) => detail) };
  };
  const file = (flag: string, list: string, field: string, name: string, target = name): Option =>
    withFields(`${flag} ${name}`, `${flag} source=${name}`, has(`${CONTAINER}.${list}.${field}`, name), [
      target !== name && [`target=${target}`, has(`${CONTAINER}.${list}.File.Name`, target)],
    ]);
  return [
    ...ports.map(({ published, target, protocol, mode }) =>
      withFields(
        `--publish ${published}:${target}`,
        `--publish published=${published},target=${target}`,
        { all: [{ service, port: published || { min: 1 } }, has('EndpointSpec.Ports.TargetPort', target)] },
        [
          protocol !== 'tcp' && [`protocol=${protocol}`, has('EndpointSpec.Ports.Protocol', protocol)],
          mode === 'host' && ['mode=host', has('EndpointSpec.Ports.PublishMode', mode)],
        ],
      ),
    ),
    ...attached.flatMap(({ Target, Aliases = [] }) => {
      const network = networks.find(({ Id }) => Id === Target)?.Name;
      // A stack gets its default network, and an alias for each service, without being told.
      const aliases = Aliases.filter((alias) => `${stack}_${alias}` !== service);
      if (!network || (network === `${stack}_default` && aliases.length === 0)) return [];
      return withFields(
        `--network ${network}`,
        `--network name=${network}`,
        { service, network },
        aliases.map((alias) => [`alias=${alias}`, has('TaskTemplate.Networks.Aliases', alias)]),
      );
    }),
    ...(container.Mounts ?? []).map(({ Type: type = 'volume', Source, Target: target = '', ReadOnly }) => {
      const mount = Source && mounts.find((one) => one.target === target)?.source;
      const text = mount ? `--mount source=${mount},target=${target}` : `--mount type=${type},target=${target}`;
      const check = mount
        ? { service, mount, target }
        : { all: [has(`${CONTAINER}.Mounts.Type`, type), has(`${CONTAINER}.Mounts.Target`, target)] };
      return withFields(text, text, check, [
        ReadOnly === true && ['readonly', has(`${CONTAINER}.Mounts.ReadOnly`, true)],
      ]);
    }),
    ...(container.Secrets ?? []).map(({ SecretName, File }) =>
      file('--secret', 'Secrets', 'SecretName', SecretName, File?.Name),
    ),
    ...(container.Configs ?? []).map(({ ConfigName, File }) =>
      file('--config', 'Configs', 'ConfigName', ConfigName, File?.Name),
    ),
  ];
}

/** Returns the flags, and fields of flags, that would recreate the service but are in none of its options. */
export function uncheckedOf(
  spec: api.ServiceSpec,
  options: readonly Option[],
  networks: readonly api.Network[],
): string[] {
  // The goal that counts the tasks has the name and the replicas.
  const checked = new Set(['--name', '--replicas', ...options.map(({ key }) => nameOf(key))]);
  checked.delete('--health-cmd');
  const service = spec.Name ?? '';
  return serviceFlags(spec, networks)
    .flatMap((text) => {
      const flag = nameOf(text);
      const known = LONG_FORMS[flag];
      if (!known) return checked.has(flag) ? [] : text;
      const fields = text.slice(flag.length + 1).replace(/^'|'$/g, '');
      if (!fields.includes('=')) return [];
      return fields.split(',').flatMap((field) => (known.includes(field.split('=')[0]!) ? [] : `${flag} ${field}`));
    })
    .filter((setting) => !setting.includes(DOCKERS_OWN))
    .map((setting) => settingOf(service, setting));
}

export const settingOf = (service: string, setting: string): string => t`${setting} of ${service}`;
