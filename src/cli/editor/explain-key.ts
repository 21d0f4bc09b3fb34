/** Finds the key at a place in a stack file, and the help of the flag that does the same. */
import { COMPOSE_PATHS, FIELD_GROUPS, fieldsOf } from '../../docker/service-fields.ts';
import type { StackKey, WordHelp } from '../../protocol/word-help.ts';
import { keyAt } from '../compose/complete-text.ts';
import { isIgnoredProperty } from '../compose/property-notes.ts';
import type { Command } from '../docker/command.ts';
import { flagHelp } from '../docker/describe-word.ts';
import { networkCreate } from '../docker/network/create.ts';
import { createCommand } from '../docker/service/create.ts';

/** The flags of `docker service create`, by their key in a service. */
const SERVICE_FLAGS = new Map<string, string>([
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

/** The flags of `docker network create`, by their key in a network. */
const NETWORK_FLAGS = new Map(
  Object.entries({
    attachable: 'attachable',
    driver: 'driver',
    driver_opts: 'opt',
    internal: 'internal',
    'ipam.config.-.subnet': 'subnet',
    'ipam.driver': 'ipam-driver',
    labels: 'label',
  }),
);

/** Returns null unless the offset is in a key that a stack file allows there. */
export function explainKey(text: string, at: number): StackKey | null {
  const key = keyAt(text, at);
  if (!key) return null;
  const [section, , ...inner] = key.path;
  const isService = section === 'services';
  const help = isService
    ? helpOf(createCommand, 'docker service create', SERVICE_FLAGS.get(inner.join('.')))
    : section === 'networks'
      ? helpOf(networkCreate, 'docker network create', NETWORK_FLAGS.get(inner.join('.')))
      : null;
  return { ...key, path: key.path.join('.'), help, isIgnored: isService && isIgnoredProperty(inner[0] ?? '') };
}

function helpOf({ flags }: Command, path: string, name: string | undefined): WordHelp | null {
  const flag = flags.find((one) => one.name === name);
  return flag ? flagHelp(flag, path) : null;
}
