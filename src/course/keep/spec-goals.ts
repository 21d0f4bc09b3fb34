/** Derives goals from the objects in the swarm's store: networks, secrets, configs, and the options of services. */
import { t } from '@lingui/core/macro';
import type * as api from '../../docker/engine-api.ts';
import { type FieldGroup, fieldsOf } from '../../docker/service-fields.ts';
import type { ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import { managerOf } from '../../stacks/failure-test/standing.ts';
import { serviceFlags } from '../../stacks/recreate/swarm-commands.ts';
import type { Check } from '../format/check.ts';
import type { Goal } from '../format/lesson.ts';
import { valuesAt } from '../trials/inspect-trial.ts';

export interface Store {
  snapshot: Snapshot;
  services: api.Service[];
  networks: api.Network[];
  secrets: api.Secret[];
  configs: api.Config[];
}

/** Returns null while no manager can answer. Before there is a swarm, the store is empty. */
export function storeOf(world: World): Store | null {
  const snapshot = world.snapshot();
  if (snapshot.machines.every(({ swarm }) => swarm === 'inactive'))
    return { snapshot, services: [], networks: [], secrets: [], configs: [] };
  if (!snapshot.quorum?.leader) return null;
  const [services, networks, secrets, configs] = ['services', 'networks', 'secrets', 'configs'].map((objects) => {
    const response = world.peek(managerOf(snapshot), { method: 'GET', path: `/${objects}` })?.response;
    return response?.status === 200 ? (response.body as never[]) : null;
  });
  if (!services || !networks || !secrets || !configs) return null;
  const overlays = (networks as api.Network[]).filter(({ Scope, Ingress }) => Scope === 'swarm' && !Ingress);
  return { snapshot, services, networks: overlays, secrets, configs };
}

/** One setting, as the flag that sets it. */
interface Option {
  flag: string;
  check: Check;
}

/** Where a service's spec has each group of regular fields. */
const GROUP_PATHS: Readonly<Record<FieldGroup, string>> = {
  container: 'TaskTemplate.ContainerSpec',
  dns: 'TaskTemplate.ContainerSpec.DNSConfig',
  health: 'TaskTemplate.ContainerSpec.Healthcheck',
  placement: 'TaskTemplate.Placement',
  limits: 'TaskTemplate.Resources.Limits',
  reservations: 'TaskTemplate.Resources.Reservations',
  restart: 'TaskTemplate.RestartPolicy',
  update: 'UpdateConfig',
  rollback: 'RollbackConfig',
  endpoint: 'EndpointSpec',
};

/** The path of each field that has one value, by the flag that sets it. */
const FIELDS: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries(GROUP_PATHS).flatMap(([group, path]) =>
    fieldsOf(group as FieldGroup).flatMap(([field, { flag, kind }]) =>
      kind === 'list' ? [] : [[`--${flag}`, `${path}.${field}`]],
    ),
  ),
);

const MAX_TEXT = 200;
const MAX_OPERANDS = 10;

function optionsOf({ Spec: spec }: api.Service, view: ServiceView, networks: Store['networks']): Option[] {
  const { name: service, mode, stack, ports, mounts = [] } = view;
  const { ContainerSpec: container = {}, Placement: placement, Networks: attached = [] } = spec.TaskTemplate;
  const has = (flag: string, path: string, match: { is?: string | number | boolean; contains?: string }): Option => ({
    flag,
    check: { inspect: `/services/${service}`, field: `Spec.${path}`, ...match },
  });
  const inContainer = (flag: string, path: string, is: string): Option =>
    has(`${flag} ${is}`, `TaskTemplate.ContainerSpec.${path}`, { contains: is.slice(0, MAX_TEXT) });
  const simple = serviceFlags(spec, networks).flatMap((flag) => {
    const name = flag.split(' ', 1)[0]!;
    // Many commands are a right health check.
    if (name === '--health-cmd') return has(name, 'TaskTemplate.ContainerSpec.Healthcheck.Test', {});
    const path = FIELDS[name];
    return path ? has(flag, path, { is: valuesAt(spec, path)[0] as string | number | boolean }) : [];
  });
  const overlays = networks.filter(({ Id }) => attached.some(({ Target }) => Target === Id));
  const ownLabels = Object.entries(spec.Labels ?? {}).filter(([key]) => !key.startsWith('com.docker.'));
  return [
    ...(mode === 'replicated' ? [] : [{ flag: `--mode ${mode}`, check: { service, mode } }]),
    ...ports.map(({ published, target }) => ({
      flag: `--publish ${published}:${target}`,
      check: {
        all: [
          { service, port: published || { min: 1 } },
          has('', 'EndpointSpec.Ports.TargetPort', { is: target }).check,
        ],
      },
    })),
    // A stack gets its default network without being told.
    ...overlays
      .filter(({ Name }) => Name !== `${stack}_default`)
      .map(({ Name: network }) => ({ flag: `--network ${network}`, check: { service, network } })),
    ...mounts
      .filter(({ source }) => source)
      .map(({ source: mount, target }) => ({
        flag: `--mount source=${mount},target=${target}`,
        check: { service, mount, target },
      })),
    ...(container.Env ?? []).map((variable) => inContainer('--env', 'Env', variable)),
    ...(container.Secrets ?? []).map(({ SecretName }) => inContainer('--secret', 'Secrets.SecretName', SecretName)),
    ...(container.Configs ?? []).map(({ ConfigName }) => inContainer('--config', 'Configs.ConfigName', ConfigName)),
    ...ownLabels.map(([key, is]) => has(`--label ${key}=${is}`, `Labels.${key}`, { contains: is.slice(0, MAX_TEXT) })),
    ...(placement?.Constraints ?? []).map((constraint) => {
      const [, key, operator, value] = /^\s*(.*?)\s*([=!]=)\s*(.*?)\s*$/.exec(constraint) ?? [];
      const spellings = [`${key}${operator}${value}`, `${key} ${operator} ${value}`, constraint];
      const any = [...new Set(spellings)].map((is) => has('', 'TaskTemplate.Placement.Constraints', { is }).check);
      return { flag: `--constraint ${key}${operator}${value}`, check: { any } };
    }),
    ...(placement?.Preferences ?? []).map(({ Spread }) => {
      const is = Spread?.SpreadDescriptor ?? '';
      return has(`--placement-pref spread=${is}`, 'TaskTemplate.Placement.Preferences.Spread.SpreadDescriptor', { is });
    }),
    ...simple,
  ];
}

function optionsIn({ snapshot, services, networks }: Store, name: string): Option[] {
  const service = services.find(({ Spec }) => Spec.Name === name);
  const view = snapshot.services.find((one) => one.name === name);
  return service && view ? optionsOf(service, view, networks) : [];
}

/** Puts as many options into each goal as its text and its check can hold. */
function optionGoals(
  options: readonly Option[],
  say: (flags: string) => string,
  wrap: (check: Check) => Check,
): Goal[] {
  const textOf = (some: readonly Option[]): string => say(some.map(({ flag }) => flag).join(' '));
  const batches: Option[][] = [];
  for (const option of options) {
    const last = batches.at(-1);
    if (last && last.length < MAX_OPERANDS / 2 && textOf([...last, option]).length <= MAX_TEXT) last.push(option);
    else batches.push([option]);
  }
  return batches.map((some) => {
    const all = some.map(({ check }) => wrap(check));
    return { say: textOf(some).slice(0, MAX_TEXT), check: all.length > 1 ? { all } : all[0]! };
  });
}

function serviceGoals({ Spec: spec }: api.Service, before: Store, after: Store): Goal[] {
  const name = spec.Name ?? '';
  const [old, options] = [optionsIn(before, name), optionsIn(after, name)];
  const added = options.filter(({ flag }) => !old.some((other) => other.flag === flag));
  const keyOf = ({ flag }: Option): string =>
    flag
      .replace(/^(--(?:env|label) [^=]*).*/s, '$1')
      .replace(/^(\S+) .*/s, (all, first) => (first in FIELDS ? first : all));
  const removed = old.filter((option) => !options.some((other) => keyOf(other) === keyOf(option)));
  const forced = before.services.find(({ Spec }) => Spec.Name === name)?.Spec.TaskTemplate.ForceUpdate ?? 0;
  const stack = spec.Labels?.['com.docker.stack.namespace'];
  const isNew = !before.services.some(({ Spec }) => Spec.Name === name);
  const force = { inspect: `/services/${name}`, field: 'Spec.TaskTemplate.ForceUpdate', is: { min: forced + 1 } };
  return [
    ...optionGoals(
      added,
      (flags) => t`${name} has ${flags}`,
      (check) => check,
    ),
    ...optionGoals(
      removed,
      (flags) => t`${name} no longer has ${flags}`,
      (check) => ({ not: check }),
    ),
    ...(stack &&
    isNew &&
    after.services.find(({ Spec }) => Spec.Labels?.['com.docker.stack.namespace'] === stack)?.Spec === spec
      ? [{ say: t`${name} belongs to the stack ${stack}`, check: { service: name, stack } }]
      : []),
    ...((spec.TaskTemplate.ForceUpdate ?? 0) > forced
      ? [{ say: t`An update of ${name} was forced`, check: force }]
      : []),
  ];
}

function objectGoals(before: Store, after: Store): Goal[] {
  const listOf = ({ networks, secrets, configs }: Store) => [
    ...networks.map(({ Name: name, Labels }) => ({
      name,
      isOwn: !Labels?.['com.docker.stack.namespace'],
      check: { inspect: `/networks/${name}`, field: 'Driver', is: 'overlay' },
      exists: t`The overlay network ${name} exists`,
      isGone: t`The network ${name} is gone`,
    })),
    ...secrets.map(({ Spec: { Name: name = '' } }) => ({
      name,
      isOwn: true,
      check: { inspect: `/secrets/${name}`, field: 'ID' },
      exists: t`The secret ${name} exists`,
      isGone: t`The secret ${name} is gone`,
    })),
    ...configs.map(({ Spec: { Name: name = '' } }) => ({
      name,
      isOwn: true,
      check: { inspect: `/configs/${name}`, field: 'ID' },
      exists: t`The config ${name} exists`,
      isGone: t`The config ${name} is gone`,
    })),
  ];
  const [had, has] = [listOf(before), listOf(after)];
  const missingFrom =
    (others: typeof had) =>
    (one: (typeof had)[number]): boolean =>
      one.isOwn && !others.some(({ check }) => check.inspect === one.check.inspect);
  return [
    ...has.filter(missingFrom(had)).map(({ exists, check }) => ({ say: exists, check })),
    // Without a leader, nothing can be inspected.
    ...had
      .filter(missingFrom(has))
      .map(({ isGone, check }) => ({ say: isGone, check: { all: [{ leader: 'somebody' }, { not: check }] } })),
  ];
}

export function specGoals(before: Store, after: Store): Goal[] {
  return [...objectGoals(before, after), ...after.services.flatMap((service) => serviceGoals(service, before, after))];
}
