/** Selects the few machines and nodes that the rules are about, so that a large cluster at rest is not read for each rule. */
import { keepList } from '../../../lib/keep-rows.ts';
import { RowFilter } from '../../../lib/row-filter.ts';
import type { ContainerView, MachineView, NodeView, Snapshot } from '../../../protocol/snapshot.ts';

export class Selections {
  readonly #faulty = new RowFilter<MachineView>();
  readonly #managers = new RowFilter<MachineView>();
  readonly #withAilingContainers = new RowFilter<MachineView>();
  readonly #strays = new RowFilter<MachineView>();
  readonly #inactive = new RowFilter<NodeView>();
  readonly #empty = new RowFilter<NodeView>();
  readonly #withDeadTasks = new RowFilter<NodeView>();
  #containerLists: readonly (readonly ContainerView[] | null)[] = [];

  /** The machines with a fault of their disk, clock, firewall or MTU, and the frozen ones. */
  faulty({ machines }: Snapshot): readonly MachineView[] {
    return this.#faulty.select(
      machines,
      ({ troubles, mtu, closedPorts, filteredPorts }) =>
        troubles || mtu !== undefined || closedPorts.length > 0 || filteredPorts,
    );
  }

  /** The machines that are managers by their certificate, or that run Raft. */
  managers({ machines }: Snapshot): readonly MachineView[] {
    return this.#managers.select(machines, ({ role, raft }) => role === 'manager' || raft);
  }

  /** The machines with a container that fails its health check, is paused, is being stopped or has a stray option. */
  withAilingContainers({ machines }: Snapshot): readonly MachineView[] {
    return this.#withAilingContainers.select(machines, ({ containers }) =>
      containers.some(
        ({ state, failedCheck, stopping, strayOption }) => failedCheck || stopping || strayOption || state === 'paused',
      ),
    );
  }

  /** The machines whose node the managers do not list. */
  strays({ machines, nodes }: Snapshot, isListed: (nodeId: string) => unknown): readonly MachineView[] {
    return this.#strays.select(machines, ({ nodeId }) => nodeId && !isListed(nodeId), [nodes]);
  }

  /** The nodes whose availability is Pause or Drain. */
  inactive({ nodes }: Snapshot): readonly NodeView[] {
    return this.#inactive.select(nodes, ({ availability }) => availability !== 'active');
  }

  /** `isEmpty` may read the snapshot's tasks. */
  empty({ nodes, tasks }: Snapshot, isEmpty: (node: NodeView) => boolean): readonly NodeView[] {
    return this.#empty.select(nodes, isEmpty, [tasks]);
  }

  /** `hasDeadTask` may read the snapshot's tasks, and the containers of the machines that are on. */
  withDeadTasks({ nodes, tasks, machines }: Snapshot, hasDeadTask: (node: NodeView) => boolean): readonly NodeView[] {
    const lists = machines.map(({ power, containers }) => (power ? containers : null));
    this.#containerLists = keepList(this.#containerLists, lists);
    return this.#withDeadTasks.select(nodes, hasDeadTask, [tasks, this.#containerLists]);
  }
}
