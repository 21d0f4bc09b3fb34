/** Pairs the keys of a service in a stack file with the flags that do the same. */
import { COMPOSE_PATHS, FIELD_GROUPS, fieldsOf } from './service-fields.ts';

/** The flags of `docker service create`, by their key in a service. */
export const SERVICE_FLAGS: ReadonlyMap<string, string> = new Map<string, string>([
  ...FIELD_GROUPS.flatMap((group) =>
    fieldsOf(group).flatMap(([, { compose, flag }]): [string, string][] =>
      compose ? [[[...COMPOSE_PATHS[group], compose].join('.'), flag]] : [],
    ),
  ),
  ...Object.entries({
    cap_add: 'cap-add',
    cap_drop: 'cap-drop',
    configs: 'config',
    credential_spec: 'credential-spec',
    'deploy.labels': 'label',
    'deploy.mode': 'mode',
    'deploy.placement.preferences': 'placement-pref',
    'deploy.replicas': 'replicas',
    'deploy.resources.reservations.generic_resources': 'generic-resource',
    entrypoint: 'entrypoint',
    env_file: 'env-file',
    environment: 'env',
    extra_hosts: 'host',
    'healthcheck.disable': 'no-healthcheck',
    'healthcheck.test': 'health-cmd',
    labels: 'container-label',
    'logging.driver': 'log-driver',
    'logging.options': 'log-opt',
    networks: 'network',
    oom_score_adj: 'oom-score-adj',
    ports: 'publish',
    secrets: 'secret',
    sysctls: 'sysctl',
    ulimits: 'ulimit',
    volumes: 'mount',
  }),
]);

/** Returns the path of the key for a flag of `docker service create` or `update`, which is given without dashes. */
export const stackKeyOf = (flag: string): string | undefined =>
  [...SERVICE_FLAGS].find(([, name]) => name === flag.replace(/-add$/, ''))?.[0];
