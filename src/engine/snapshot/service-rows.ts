/** Builds the snapshot's row for each service in a manager's store. Unchanged rows keep their identity. */

import { soleArgumentIn, strayOptionIn } from '../../docker/stray-option.ts';
import { decodeBase64Text } from '../../lib/base64.ts';
import { cached } from '../../lib/cached.ts';
import { deepEqual } from '../../lib/deep-equal.ts';
import { HuePicker } from '../../lib/hue-picker.ts';
import { keepRows } from '../../lib/keep-rows.ts';
import { DEFAULT_UPDATE_POLICY, labelFields, policyFields, type ServiceView } from '../../protocol/snapshot.ts';
import { isJob } from '../manager/orchestrator/service.ts';
import type { ImageLibrary } from '../runtime/image-library.ts';
import type { Service } from '../store/objects.ts';
import type { Store } from '../store/store.ts';
import { type TaskRows, withoutDigest } from './task-rows.ts';

export class ServiceRows {
  private readonly hues = new HuePicker();
  private readonly dataFolders = new WeakMap<Service['spec'], string | null>();
  private readonly addresses = new WeakMap<Service['spec'], ReturnType<ImageLibrary['addressFacts']>>();
  private views: ServiceView[] = [];

  /** `tasks` must already be up to date with the store, because the task counts come from it. */
  build(store: Store, tasks: TaskRows, library: ImageLibrary): ServiceView[] {
    const downNodes: string[] = [];
    for (const { id, status } of store.all('node')) if (status.state === 'down') downNodes.push(id);
    this.hues.retainOnly((id) => Boolean(store.get('service', id)));
    const views = [...store.all('service')].map((service) => {
      const view = this.serviceView(service, tasks, downNodes);
      Object.assign(
        view,
        cached(this.addresses, service.spec, () => library.addressFacts(service.spec.task.container)),
      );
      const folder =
        view.desired > 1 &&
        !isJob(service) &&
        cached(this.dataFolders, service.spec, () => dataFolderOf(service, store, library));
      return folder ? { ...view, unreplicatedData: folder } : view;
    });
    this.views = keepRows(this.views, views, ({ id }) => id);
    return this.views;
  }

  private serviceView(service: Service, tasks: TaskRows, downNodes: readonly string[]): ServiceView {
    // Tasks of a job's earlier iterations do not count.
    const counts = tasks.countsOf(service.id, isJob(service) ? service.jobIteration : null);
    const labels = labelFields(service.spec.annotations.labels);
    return {
      id: service.id,
      name: service.spec.annotations.name,
      mode: service.spec.mode.kind,
      image: withoutDigest(service.spec.task.container.image),
      ...labels,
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
      ...updatePolicyOf(service),
      updateStatus: service.updateStatus
        ? { state: service.updateStatus.state, message: service.updateStatus.message }
        : null,
      hueIndex: this.hues.hueOf(service.id, service.spec.annotations.name, labels.stack),
    };
  }
}

/** Returns the data folder of a database that has no replication set up, or null. */
export function dataFolderOf({ spec }: Service, store: Store, library: ImageLibrary): string | null {
  return library.unreplicatedData(spec, (id) => {
    const config = store.get('config', id);
    return config ? decodeBase64Text(config.spec.data) : null;
  });
}

/** Returns the health check's command, without the leading `CMD` or `CMD-SHELL`. */
function healthCheckOf({ spec: { task } }: Service): Pick<ServiceView, 'healthCheck'> {
  const healthCheck = task.container.health?.test.slice(1).join(' ');
  return healthCheck ? { healthCheck } : {};
}

function updatePolicyOf({ spec }: Service): Pick<ServiceView, 'updatePolicy'> {
  const { parallelism, delay, order } = spec.update ?? DEFAULT_UPDATE_POLICY;
  const updatePolicy = { parallelism, delay, order };
  return deepEqual(updatePolicy, DEFAULT_UPDATE_POLICY) ? {} : { updatePolicy };
}

function attachmentsOf({
  spec: { task },
}: Service): Pick<ServiceView, 'networks' | 'mounts' | 'secrets' | 'secretFiles' | 'variables'> {
  const networks = task.networks.map(({ target, aliases }) => ({ id: target, aliases }));
  const mounts = task.container.mounts.map(({ type, source, target }) => ({ type, source, target }));
  const secrets = task.container.secrets.map(({ name }) => name);
  const secretFiles = task.container.secrets.map(({ target }) =>
    target.startsWith('/') ? target : `/run/secrets/${target}`,
  );
  return {
    variables: task.container.env.flatMap((entry) => /^[^=]+(?==)/.exec(entry) ?? []),
    ...(networks.length > 0 && { networks }),
    ...(mounts.length > 0 && { mounts }),
    ...(secrets.length > 0 && { secrets, secretFiles }),
  };
}
