/**
 * Finds what has changed between two specs of a service. A setting that may hold a credential is reduced to digests as
 * it is read, so a change can name a variable or label, but never its value.
 * Source: Engine API 1.41, `ServiceSpec`.
 */
import { createHash } from 'node:crypto';
import type { SpecChanges } from '../../protocol/event-payloads.ts';
import type { Fields } from '../../protocol/fields-of.ts';
import { portName, type Settings, STACK_IMAGE, settingChanges } from '../../protocol/setting-changes.ts';
import type { ServiceView } from '../../protocol/snapshot.ts';
import { inner, labels, list, number, text, texts } from '../../protocol/untrusted.ts';

export interface SpecSummary {
  /** The digest of the whole spec. */
  digest: string;
  /** The digest of the task template. */
  template: string;
  forceUpdate: number;
  settings: Settings;
}

const digestOf = (value: unknown): string =>
  createHash('sha256')
    .update(JSON.stringify(value) ?? '')
    .digest('base64');

const entriesOf = (entries: readonly (readonly [string, unknown])[]): Record<string, string> =>
  Object.fromEntries(entries.map(([name, value]) => [name, digestOf(value)]));

/** `constraints` are those of the spec, as the page may see them. */
export function summariseSpec(spec: Fields, constraints: readonly string[]): SpecSummary {
  const template = inner(spec, 'TaskTemplate');
  const container = inner(template, 'ContainerSpec');
  const named = (items: readonly Fields[], nameOf: (item: Fields) => string) =>
    entriesOf(items.map((item) => [nameOf(item), item]));
  return {
    digest: digestOf(spec),
    template: digestOf(template),
    forceUpdate: number(template, 'ForceUpdate'),
    settings: {
      'image-digest': digestOf(container.Image),
      environment: entriesOf(texts(container, 'Env').map((variable) => [variable.split('=', 1)[0] ?? '', variable])),
      command: digestOf([container.Command, container.Args]),
      ports: named(list(inner(spec, 'EndpointSpec'), 'Ports'), (port) =>
        portName(number(port, 'PublishedPort'), number(port, 'TargetPort'), text(port, 'Protocol', 'tcp')),
      ),
      networks: digestOf([template.Networks, spec.Networks]),
      mounts: named(list(container, 'Mounts'), (mount) => text(mount, 'Target')),
      secrets: named(list(container, 'Secrets'), (secret) => text(secret, 'SecretName')),
      configs: named(list(container, 'Configs'), (config) => text(config, 'ConfigName')),
      constraints: entriesOf(constraints.map((one) => [one, one])),
      resources: digestOf([
        inner(inner(template, 'Resources'), 'Limits'),
        inner(inner(template, 'Resources'), 'Reservations'),
      ]),
      'health-check': digestOf(container.Healthcheck),
      'restart-policy': digestOf(template.RestartPolicy),
      'update-policy': digestOf([spec.UpdateConfig, spec.RollbackConfig]),
      labels: entriesOf(Object.entries(labels(spec, 'Labels')).filter(([name]) => name !== STACK_IMAGE)),
      'container-labels': entriesOf(Object.entries(labels(container, 'Labels'))),
    },
  };
}

interface Version {
  view: Pick<ServiceView, 'mode' | 'image'>;
  replicas: number | null;
  spec: SpecSummary;
}

export function specChanges(old: Version, next: Version): SpecChanges {
  const [from, to] = [old.replicas, next.replicas];
  const isScaled = next.view.mode === 'replicated' && from !== null && to !== null && from !== to;
  const hasNewImage = old.view.image !== next.view.image;
  const settings = settingChanges(old.spec.settings, next.spec.settings).filter(
    ({ setting }) => setting !== 'image-digest' || !hasNewImage,
  );
  return {
    ...(isScaled && { replicas: { from, to } }),
    image: next.view.image,
    ...(hasNewImage && { previousImage: old.view.image }),
    ...(next.spec.forceUpdate > old.spec.forceUpdate && { forced: true }),
    ...(settings.length > 0 && { settings }),
    ...(old.spec.template !== next.spec.template && { newTemplate: true }),
  };
}
