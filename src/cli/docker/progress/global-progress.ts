/**
 * Progress of a global service: a line per node that has a task, by the node's short ID.
 * Source: `cli: cli/command/service/progress/progress.go` (`globalProgressUpdater`).
 */
import type { ProgressOutput } from './progress-lines.ts';
import { drawOverall, type Observation, type ProgressUpdater } from './progress-updater.ts';
import { drawServiceTask } from './task-line.ts';
import { currentTasks, isRunning, maxBars } from './task-states.ts';

export class GlobalProgress implements ProgressUpdater {
  readonly #output: ProgressOutput;
  #isInitialized = false;
  #isDone = false;

  constructor(output: ProgressOutput) {
    this.#output = output;
  }

  update({ tasks, activeNodes, rollback }: Observation): boolean {
    const current = currentTasks(tasks, (task) => task.NodeID ?? '');
    const nodeCount = current.length;
    if (!this.#isInitialized && nodeCount === 0) {
      // Either the tasks are not created yet or no node meets the constraints. The client cannot tell which.
      this.#output.line('overall progress', 'waiting for new tasks');
      return false;
    }
    if (!this.#isInitialized) drawOverall(this.#output, 0, nodeCount, rollback);
    this.#isInitialized = true;
    if (current.some(([, task]) => task.Status.State !== 'running')) this.#isDone = false;
    const active = current.filter(([node]) => activeNodes.has(node));
    if (!this.#isDone && nodeCount <= maxBars) {
      for (const [node, task] of active) drawServiceTask(this.#output, task, node.slice(0, 12));
    }
    const running = active.filter(([, task]) => isRunning(task)).length;
    if (!this.#isDone) {
      drawOverall(this.#output, running, nodeCount, rollback);
      this.#isDone = running === nodeCount;
    }
    return running === nodeCount;
  }
}
