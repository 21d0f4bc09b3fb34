/**
 * The addresses that the simulated background clients call: every published TCP port, or every web port, on every node.
 * Simplified: the clients act like an external load balancer that is fed from the managers' node list. It uses a failed
 * node until that node is marked Down, and it takes up a port once the service behind it has a running task.
 */
import { isWebPort } from '../docker/web-port.ts';
import { cached } from '../lib/cached.ts';
import type { FlowGoal } from '../protocol/network-view.ts';
import type { WebRoute } from '../protocol/web-route.ts';
import { TaskState } from './store/objects.ts';
import type { Store } from './store/store.ts';

type ImageTest = (image: string) => boolean;

interface Answer {
  readonly version: number;
  readonly current: readonly FlowGoal[];
  readonly web: readonly WebRoute[] | undefined;
  readonly skips: ImageTest | undefined;
  readonly targets: readonly FlowGoal[];
}

/** The latest answers for each store. Clients ask several times a second, and the store rarely changes. */
const answers = new WeakMap<Store, Map<number | undefined, Answer>>();

/**
 * `current` holds the targets in use; their ports stay in use when the service loses its tasks. `only` selects one
 * port. With `web`, only web ports and the ports of those routes count, and none of a service whose image it `skips`.
 */
export function clientTargets(
  store: Store,
  current: readonly FlowGoal[],
  only?: number,
  web?: readonly WebRoute[],
  skips?: ImageTest,
): readonly FlowGoal[] {
  const byPort = cached(answers, store, () => new Map<number | undefined, Answer>());
  const { version } = store.state;
  const known = byPort.get(only);
  if (known?.version === version && known.current === current && known.web === web && known.skips === skips)
    return known.targets;
  const targets = findTargets(store, current, only, web, skips);
  byPort.set(only, { version, current, web, skips, targets });
  return targets;
}

function findTargets(
  store: Store,
  current: readonly FlowGoal[],
  only?: number,
  web?: readonly WebRoute[],
  skips?: ImageTest,
): FlowGoal[] {
  const inUse = new Set(current.map(({ port }) => port));
  const nodes = [...store.all('node')].filter(({ status }) => status.state !== 'down');
  const portsByHost = new Map<string, Set<number>>();
  for (const service of store.all('service')) {
    if (web && skips?.(service.spec.task.container.image)) continue;
    for (const { publishedPort: port, targetPort, protocol, publishMode } of service.endpoint?.ports ?? []) {
      if (protocol !== 'tcp' || port === 0 || port !== (only ?? port)) continue;
      if (web && !isWebPort(targetPort) && !web.some((route) => route.port === port)) continue;
      // The routing mesh answers on every node, and a host-mode port only where a task runs.
      const isMesh = publishMode === 'ingress';
      // A mesh port that is in use stays a target even if its service has no running task.
      const needsTasks = !isMesh || !inUse.has(port);
      const tasks = needsTasks ? store.tasksOfService(service.id) : [];
      const serving = new Set(
        tasks.filter(({ status }) => status.state === TaskState.running).map(({ nodeId }) => nodeId),
      );
      if (needsTasks && serving.size === 0) continue;
      for (const { id, description } of nodes) {
        const host = description?.hostname;
        if (host && (isMesh || serving.has(id))) cached(portsByHost, host, () => new Set<number>()).add(port);
      }
    }
  }
  const targets: FlowGoal[] = [];
  for (const host of [...portsByHost.keys()].sort(naturalOrder))
    for (const port of [...portsByHost.get(host)!].sort((a, b) => a - b)) targets.push({ host, port, protocol: 'tcp' });
  return targets;
}

/** Sorts node2 before node10, in every locale. */
function naturalOrder(a: string, b: string): number {
  return a.length - b.length || Number(a > b) - Number(a < b);
}
