/** Finds what an update changes in a service's spec, for the trace. It names entries and never gives their values. */

import { deepEqual } from '../../../lib/deep-equal.ts';
import type { SpecChanges } from '../../../protocol/event-payloads.ts';
import { portName, type Settings, STACK_IMAGE, settingChanges } from '../../../protocol/setting-changes.ts';
import type { ServiceSpec } from '../../store/objects.ts';
import type { StoreReader } from '../../store/store.ts';
import { STORED_FIELDS } from '../../store/stored-fields.ts';

export function specChanges(reader: StoreReader, old: ServiceSpec, spec: ServiceSpec): SpecChanges {
  const payload: SpecChanges = {};
  if (old.mode.kind === 'replicated' && spec.mode.kind === 'replicated' && old.mode.replicas !== spec.mode.replicas)
    payload.replicas = { from: old.mode.replicas, to: spec.mode.replicas };
  if (old.task.container.image !== spec.task.container.image)
    payload.image = { from: old.task.container.image, to: spec.task.container.image };
  if (old.task.forceUpdate !== spec.task.forceUpdate) payload.forced = true;
  if (!deepEqual(old.task, spec.task)) payload.newTemplate = true;
  const settings = settingChanges(settingsOf(reader, old), settingsOf(reader, spec));
  if (settings.length > 0) payload.settings = settings;
  return payload;
}

const whole = (...values: unknown[]): string => JSON.stringify(values);

const named = <Item>(items: readonly Item[], nameOf: (item: Item) => string): Record<string, string> =>
  Object.fromEntries(items.map((item) => [nameOf(item), whole(item)]));

function settingsOf(reader: StoreReader, { annotations, task, update, rollback, endpoint }: ServiceSpec): Settings {
  const { container, placement } = task;
  const { constraints, platforms: _resolved, ...otherPlacement } = placement;
  const options = STORED_FIELDS.container.map(({ engine }) => container[engine as keyof typeof container]);
  return {
    ports: named(endpoint?.ports ?? [], (port) => portName(port.publishedPort, port.targetPort, port.protocol)),
    environment: named(container.env, (variable) => variable.split('=', 1)[0] ?? ''),
    command: whole(container.command, container.args),
    networks: named(task.networks, ({ target }) => reader.get('network', target)?.spec.annotations.name ?? target),
    mounts: named(container.mounts, ({ target }) => target),
    secrets: named(container.secrets, ({ name }) => name),
    configs: named(container.configs, ({ name }) => name),
    constraints: named(constraints, String),
    placement: whole(otherPlacement),
    resources: whole(task.limits, task.reservations, task.pidsLimit),
    'endpoint-mode': endpoint?.mode ?? 'vip',
    'health-check': whole(container.health),
    'restart-policy': whole(task.restart),
    'update-policy': whole(update, rollback),
    'container-options': whole(options, container.hosts),
    labels: { ...annotations.labels, [STACK_IMAGE]: '' },
    'container-labels': container.labels,
  };
}
