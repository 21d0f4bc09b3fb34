/**
 * The interface through which an agent runs its tasks. `swarmkit: agent/exec/controller.go`
 * Every operation takes virtual time and reports its result through `Agent.done`. The agent never inspects a container
 * itself.
 */
import type { Task, TaskStatus } from '../store/objects.ts';

/** The steps of a task that take time. */
export type TaskOperation = 'prepare' | 'start' | 'wait' | 'shutdown' | 'remove';

export type OperationResult =
  | { readonly ok: true; readonly container: TaskStatus['container']; readonly ports: TaskStatus['ports'] }
  /** `temporary` errors are tried again after a second; others end the task with `message`. */
  | {
      readonly ok: false;
      readonly temporary: boolean;
      readonly message: string;
      readonly container: TaskStatus['container'];
    };

export interface Executor {
  /** Pulls the image and creates the container. */
  prepare(task: Task): void;
  /** Starts the container. Completes when it is running, and healthy if it has a health check. */
  start(task: Task): void;
  /** Completes when the container has exited, with `ok` for exit code 0. Safe to call again after a daemon restart. */
  wait(task: Task): void;
  /** Stops the container with its signal and grace period. Cancels a `prepare`, `start` or `wait` in progress. */
  shutdown(task: Task): void;
  /** Removes the container and what belongs to it. */
  remove(task: Task): void;
}
