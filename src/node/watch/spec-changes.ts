/**
 * Finds what has changed between two specs of a service. A setting that may hold a credential is reduced to digests as
 * it is read, so a change can name a variable or label, but never its value.
 * Source: Engine API 1.41, `ServiceSpec`.
 */
import { createHash } from 'node:crypto';
import { entryChanges } from '../../protocol/entry-changes.ts';
import type { SettingChange, SettingName, SpecChanges } from '../../protocol/event-payloads.ts';
import type { ServiceView } from '../../protocol/snapshot.ts';
import { type Fields, inner, labels, list, number, text, texts } from '../../protocol/untrusted.ts';
import { mask } from './mask-credentials.ts';

/** The digests of a setting's entries by name, or one digest for a setting without named entries. */
type Setting = Readonly<Record<string, string>> | string;

export interface SpecSummary {
  /** The digest of the whole spec. */
  digest: string;
  /** The digest of the task template. */
  template: string;
  forceUpdate: number;
  settings: Readonly<Record<SettingName, Setting>>;
}

const digestOf = (value: unknown): string =>
  createHash('sha256')
    .update(JSON.stringify(value) ?? '')
    .digest('base64');

const entriesOf = (entries: readonly (readonly [string, unknown])[]): Record<string, string> =>
  Object.fromEntries(entries.map(([name, value]) => [name, digestOf(value)]));

/** `docker stack deploy` repeats the image in this label. */
const STACK_IMAGE = 'com.docker.stack.image';

export function summariseSpec(spec: Fields): SpecSummary {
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
      ports: named(list(inner(spec, 'EndpointSpec'), 'Ports'), portName),
      networks: digestOf([template.Networks, spec.Networks]),
      mounts: named(list(container, 'Mounts'), (mount) => text(mount, 'Target')),
      secrets: named(list(container, 'Secrets'), (secret) => text(secret, 'SecretName')),
      configs: named(list(container, 'Configs'), (config) => text(config, 'ConfigName')),
      constraints: entriesOf(texts(inner(template, 'Placement'), 'Constraints').map((one) => [String(mask(one)), one])),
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

function portName(port: Fields): string {
  const [published, target] = [number(port, 'PublishedPort'), number(port, 'TargetPort')];
  return `${published > 0 ? `${published}:` : ''}${target}/${text(port, 'Protocol', 'tcp')}`;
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
  const settings = (Object.keys(next.spec.settings) as SettingName[]).flatMap((setting): SettingChange[] => {
    const [before, after] = [old.spec.settings[setting], next.spec.settings[setting]];
    if (setting === 'image-digest' && hasNewImage) return [];
    if (typeof before === 'string' || typeof after === 'string') return before === after ? [] : [{ setting }];
    const entries = entryChanges(before, after);
    return entries ? [{ setting, ...entries }] : [];
  });
  return {
    ...(isScaled && { replicas: { from, to } }),
    image: next.view.image,
    ...(hasNewImage && { previousImage: old.view.image }),
    ...(next.spec.forceUpdate > old.spec.forceUpdate && { forced: true }),
    ...(settings.length > 0 && { settings }),
    ...(old.spec.template !== next.spec.template && { newTemplate: true }),
  };
}
