/**
 * The interfaces through which the runtime and the task executor use their machine's network. Without a network,
 * containers have no interfaces and cannot communicate.
 */
import type { PortConfig, Task } from '../store/objects.ts';
import type { Container } from './container.ts';

/** Used by the runtime. Interfaces exist for as long as the main process runs. */
export interface ContainerNetwork {
  /** Creates the interfaces and binds the host ports of a starting container. Returns Docker's error on failure. */
  attach(container: Container): string | null;
  /**
   * Applies a changed list of networks (`docker network connect`). Remaining endpoints keep their addresses. Returns
   * Docker's error on failure.
   */
  rewire(container: Container): string | null;
  /** Releases a container's interfaces, names and ports after its main process has exited. */
  detach(container: Container): void;
}

/**
 * Used by attachment tasks, which reserve a network address for a standalone container.
 * `moby: daemon/cluster/executor/container/attachment.go`
 */
export interface AttachmentController {
  /** Gives the task's address to the waiting container. Returns false if none is waiting. */
  update(task: Task): boolean;
  /** Holds the attachment until the container leaves. `TaskExecutor.attachmentReleased` reports the end. */
  hold(task: Task): void;
}

/**
 * Used by the task executor to manage a task's networks and service binding. `moby:
 * daemon/cluster/executor/container/adapter.go`
 */
export interface TaskNetwork {
  /** Creates the networks that a task needs on this node. Returns true if all of them are present. */
  prepare(task: Task): boolean;
  /** Returns Docker's error if a local network has the name of one of the task's overlays. */
  nameConflict(task: Task): string | null;
  /** Adds a running task, healthy if it has a health check, to DNS and the load balancers. */
  enable(taskId: string): void;
  /** Stops new connections to a task that is about to stop. Returns true if it had a binding to withdraw. */
  disable(taskId: string): boolean;
  /** Returns the host ports that the task's container has bound. */
  ports(taskId: string): PortConfig[];
  /** Releases the task's networks, and removes those that nothing else on this node needs. */
  release(taskId: string): void;
}
