/** Describes what an `inspect` check found, in the terms of Docker's documentation instead of API field names. */
import { t } from '@lingui/core/macro';
import { shortList } from '../../diagnosis/words/wording.ts';
import type * as api from '../../docker/engine-api.ts';
import { formatBinarySize } from '../../lib/memory-bytes.ts';
import { serviceFlags } from '../../stacks/recreate/swarm-commands.ts';
import type { TrialCheck } from '../format/check.ts';
import { flagAt } from './flag-paths.ts';

export type InspectCheck = Extract<TrialCheck, { inspect: string }>;

/** The sentence for each field, by the end of its path. */
const FIELDS: Readonly<Record<string, (name: string, value: string) => string>> = {
  'ContainerSpec.Command': (name, value) => t`Entrypoint override of ${name}: ${value}.`,
  'ContainerSpec.Args': (name, value) => t`Command of ${name}: ${value}.`,
  'ContainerSpec.Env': (name, value) => t`Environment variables of ${name}: ${value}.`,
  'Healthcheck.Test': (name, value) => t`Health check in the settings of ${name}: ${value}.`,
  'ContainerSpec.Secrets': secretsText,
  'Secrets.SecretName': secretsText,
  'Secrets.File.Name': (name, value) => t`Secret files of ${name}: ${value}.`,
  'Configs.ConfigName': (name, value) => t`Configs of ${name}: ${value}.`,
  'Configs.File.Name': (name, value) => t`Config files of ${name}: ${value}.`,
  'Mounts.Source': (name, value) => t`Mount sources of ${name}: ${value}.`,
  'Placement.Constraints': (name, value) => t`Placement constraints of ${name}: ${value}.`,
  'Placement.MaxReplicas': (name, value) => t`Limit of replicas per node of ${name}: ${value}.`,
  'Spread.SpreadDescriptor': (name, value) => t`Placement preferences of ${name}: ${value}.`,
  'Limits.MemoryBytes': (name, value) => t`Memory limit of ${name}: ${value}.`,
  'Reservations.MemoryBytes': (name, value) => t`Memory reservation of ${name}: ${value}.`,
  'ReplicatedJob.MaxConcurrent': (name, value) => t`Limit of concurrent tasks of ${name}: ${value}.`,
  'UpdateConfig.Order': (name, value) => t`Update order in the settings of ${name}: ${value}.`,
  'EndpointSpec.Mode': (name, value) => t`Endpoint mode of ${name}: ${value}.`,
  'Ports.TargetPort': (name, value) => t`Container ports that ${name} publishes: ${value}.`,
  'Ports.PublishMode': (name, value) => t`Publish mode of ${name}: ${value}.`,
  'Networks.Aliases': (name, value) => t`Network aliases of ${name}: ${value}.`,
  'TaskTemplate.ForceUpdate': (name, value) => t`Forced updates of ${name}: ${value}.`,
  Driver: (name, value) => t`Driver of ${name}: ${value}.`,
  'ManagerStatus.Addr': (name, value) => t`Advertised address of ${name}: ${value}.`,
  'Raft.SnapshotInterval': (_, value) => t`Log entries between snapshots: ${value}.`,
  'EncryptionConfig.AutoLockManagers': (_, value) => (value === 'true' ? t`Autolock is on.` : t`Autolock is off.`),
  RootRotationInProgress: (_, value) =>
    value === 'true' ? t`A rotation of the root CA is in progress.` : t`No rotation of the root CA is in progress.`,
};

function secretsText(name: string, value: string): string {
  return t`Secrets of ${name}: ${value}.`;
}

/** The items of these lists are the words of one command. */
const COMMAND = /\.(Command|Args|Healthcheck\.Test)$/;

export const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));

const NETWORK_FLAGS: Readonly<Record<string, string>> = {
  Attachable: '--attachable',
  Internal: '--internal',
  'Options.encrypted': '--opt encrypted',
};

/** `given` are the uses of the flag that would recreate the object. */
function flagText(name: string, flag: string, given: readonly string[]): string {
  const flags = given.join(' ');
  return flags ? t`${name} has \`${flags}\`.` : t`${name} does not set \`${flag}\`.`;
}

/** `values` are those that the field has. `spec` is the inspected object's, if that is a service. */
export function inspectText(
  { inspect, field, contains, on }: InspectCheck,
  values: readonly unknown[],
  spec?: api.ServiceSpec,
): string {
  const name = inspect.replace(/(\/json)?(\?.*)?$/, '').replace(/.*\//, '');
  const network = /^NetworkSettings\.Networks\.([^.]+)$/.exec(field)?.[1];
  if (network)
    return values.length > 0 ? t`${name} is attached to ${network}.` : t`${name} is not attached to ${network}.`;
  if (inspect === '/version' && field === 'Version' && on) return t`The daemon on ${on} answers.`;
  const isPlain = values.every((one) => typeof one !== 'object');
  const value = valueText(field, values);
  const sentence = Object.entries(FIELDS).find(([end]) => `.${field}`.endsWith(`.${end}`))?.[1];
  if (sentence && isPlain) return sentence(name, value);
  const flag = spec && flagAt(field.replace(/^Spec\./, ''));
  if (flag)
    return flagText(
      name,
      flag,
      serviceFlags(spec, []).filter((one) => one.split(/[ =]/)[0] === flag),
    );
  const networkFlag = inspect.startsWith('/networks/') && NETWORK_FLAGS[field];
  if (networkFlag) return flagText(name, networkFlag, values.some((one) => one !== false) ? [networkFlag] : []);
  if (field === 'ID' && values.length > 0) return t`${name} exists.`;
  if (contains !== undefined && /^(Spec|Options)$/.test(field))
    return values.some((one) => textOf(one).includes(contains))
      ? t`The settings of ${name} contain “${contains}”.`
      : t`The settings of ${name} do not contain “${contains}”.`;
  if (values.length === 0) return t`Inspecting ${name} shows no field ${field}.`;
  return isPlain
    ? t`Inspecting ${name} shows ${value} in the field ${field}.`
    : t`Inspecting ${name} shows the current settings in the field ${field}.`;
}

function valueText(field: string, values: readonly unknown[]): string {
  if (values.length === 0) return t`not set`;
  const texts = values.map((one) =>
    field.endsWith('Bytes') && typeof one === 'number' ? formatBinarySize(one) : textOf(one) || '""',
  );
  return COMMAND.test(field) ? `“${texts.join(' ').replace(/^CMD(-SHELL)? /, '')}”` : shortList(texts);
}
