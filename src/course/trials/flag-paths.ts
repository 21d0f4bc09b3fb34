/** Says where in a service's spec the value of each flag is. */
import { FIELD_GROUPS, type FieldGroup, fieldsOf } from '../../docker/service-fields.ts';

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

export const CONTAINER = GROUP_PATHS.container;

/** The regular fields. Constraints have spellings of their own. */
export const FIELDS = FIELD_GROUPS.flatMap((group) =>
  fieldsOf(group).map(([field, { flag, kind }]) => ({
    flag: `--${flag}`,
    path: `${GROUP_PATHS[group]}.${field}`,
    kind,
  })),
).filter(({ flag }) => flag !== '--constraint');

/** The paths of the other flags that have one value. */
export const SINGLE_VALUES: Readonly<Record<string, string>> = {
  '--log-driver': 'TaskTemplate.LogDriver.Name',
  '--max-concurrent': 'Mode.ReplicatedJob.MaxConcurrent',
};

/** The paths of the flags that add an item to a list. */
export const LISTS: readonly (readonly [flag: string, path: string])[] = [
  ...FIELDS.flatMap(({ flag, path, kind }) => (kind === 'list' ? [[flag, path] as const] : [])),
  ['--cap-add', `${CONTAINER}.CapabilityAdd`],
  ['--cap-drop', `${CONTAINER}.CapabilityDrop`],
];

/** The paths of the flags that take `KEY=VALUE`. */
export const MAPS = Object.entries({
  '--label': 'Labels',
  '--container-label': `${CONTAINER}.Labels`,
  '--sysctl': `${CONTAINER}.Sysctls`,
  '--log-opt': 'TaskTemplate.LogDriver.Options',
});

/** The paths of the flags whose value is not stored as it is typed. */
const CONVERTED = Object.entries({
  '--host': `${CONTAINER}.Hosts`,
  '--mount': `${CONTAINER}.Mounts`,
  '--publish': 'EndpointSpec.Ports',
});

/** Returns the flag that sets this field of a spec, or the object that the field is a part of. */
export function flagAt(field: string): string | undefined {
  const regular = FIELDS.map(({ flag, path }) => [flag, path] as const);
  const all = [...regular, ...Object.entries(SINGLE_VALUES), ...LISTS, ...MAPS, ...CONVERTED];
  return all.find(([, path]) => `${field}.`.startsWith(`${path}.`))?.[0];
}
