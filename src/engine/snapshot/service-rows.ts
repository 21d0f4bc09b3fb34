/** The rows of the services. */

import { soleArgumentIn, strayOptionIn } from '../../docker/stray-option.ts';
import { decodeBase64Text } from '../../lib/base64.ts';
import { keepRows } from '../../lib/keep-rows.ts';
import { labelFields, policyFields, type ServiceView } from '../../protocol/snapshot.ts';
import { isJob } from '../manager/orchestrator/service.ts';
import type { ImageLibrary } from '../runtime/image-library.ts';
import type { Service } from '../store/objects.ts';
import type { Store } from '../store/store.ts';
import { type TaskRows, withoutDigest } from './task-rows.ts';

/** The page has six hues, which then repeat with a pattern. These are the places of its blue and its green. */
const HUES = 6;
const NAMED_HUES = { blue: 1, green: 3 } as const;
const COLOUR_IN_NAME = /(?:^|[_-])(blue|green)$/;

export class ServiceRows {
  private readonly hues = new Map<string, number>();
  private readonly takenHues = new Set<number>();
  private readonly dataFolders = new WeakMap<Service['spec'], string | null>();
  private nextHue = 0;
  private views: ServiceView[] = [];

  /** `tasks` must have followed the store. */
  build(store: Store, tasks: TaskRows, library: ImageLibrary): ServiceView[] {
    const downNodes: string[] = [];
    for (const { id, status } of store.all('node')) if (status.state === 'down') downNodes.push(id);
    const views = [...store.all('service')].map((service) => {
      const view = this.serviceView(service, tasks, downNodes);
      const folder = view.desired > 1 && !isJob(service) && this.unreplicatedData(service, store, library);
      return folder ? { ...view, unreplicatedData: folder } : view;
    });
    this.views = keepRows(this.views, views, ({ id }) => id);
    return this.views;
  }

  private serviceView(service: Service, tasks: TaskRows, downNodes: readonly string[]): ServiceView {
    // Tasks of a job's earlier iterations do not count.
    const counts = tasks.countsOf(service.id, isJob(service) ? service.jobIteration : null);
    return {
      id: service.id,
      name: service.spec.annotations.name,
      mode: service.spec.mode.kind,
      image: withoutDigest(service.spec.task.container.image),
      ...labelFields(service.spec.annotations.labels),
      ...(isJob(service) && { jobIteration: service.jobIteration }),
      ...counts.figures(service, downNodes),
      ports: (service.endpoint?.ports ?? []).map(({ publishedPort, targetPort, protocol, publishMode }) => ({
        published: publishedPort,
        target: targetPort,
        protocol,
        mode: publishMode,
      })),
      ...attachmentsOf(service),
      ...healthCheckOf(service),
      ...strayOptionIn(service.spec.task.container.args),
      ...soleArgumentIn(service.spec.task.container.args),
      ...policyFields(service.spec.task.placement.constraints, service.spec.task.restart),
      ...(service.spec.task.placement.maxReplicas > 0 && { maxPerNode: service.spec.task.placement.maxReplicas }),
      ...(Boolean(service.spec.update?.delay) && { hasUpdateDelay: true as const }),
      updateStatus: service.updateStatus
        ? { state: service.updateStatus.state, message: service.updateStatus.message }
        : null,
      hueIndex: this.hueOf(service),
    };
  }

  private unreplicatedData({ spec }: Service, store: Store, library: ImageLibrary): string | null {
    const configText = (id: string): string | null => {
      const config = store.get('config', id);
      return config ? decodeBase64Text(config.spec.data) : null;
    };
    if (!this.dataFolders.has(spec)) this.dataFolders.set(spec, library.unreplicatedData(spec, configText));
    return this.dataFolders.get(spec) ?? null;
  }

  private hueOf({ id, spec }: Service): number {
    const { name } = spec.annotations;
    const colour = COLOUR_IN_NAME.exec(name)?.[1] as keyof typeof NAMED_HUES | undefined;
    // Blue and green take turns, so each keeps its hue when it is created again.
    const key = colour ? name : id;
    let hue = this.hues.get(key);
    if (hue !== undefined) return hue;
    hue = colour ? NAMED_HUES[colour] : this.nextHue;
    while (this.takenHues.has(hue)) hue += colour ? HUES : 1;
    if (!colour) this.nextHue = hue + 1;
    this.hues.set(key, hue);
    this.takenHues.add(hue);
    return hue;
  }
}

/** The first word of a test says how to run the rest. */
function healthCheckOf({ spec: { task } }: Service): Pick<ServiceView, 'healthCheck'> {
  const healthCheck = task.container.health?.test.slice(1).join(' ');
  return healthCheck ? { healthCheck } : {};
}

function attachmentsOf({ spec: { task } }: Service): Pick<ServiceView, 'networks' | 'mounts' | 'secrets'> {
  const networks = task.networks.map(({ target, aliases }) => ({ id: target, aliases }));
  const mounts = task.container.mounts.map(({ type, source, target }) => ({ type, source, target }));
  const secrets = task.container.secrets.map(({ name }) => name);
  return {
    ...(networks.length > 0 && { networks }),
    ...(mounts.length > 0 && { mounts }),
    ...(secrets.length > 0 && { secrets }),
  };
}
