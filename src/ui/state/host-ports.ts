/** The ports that a task has open on its node in host mode, including those whose number Docker chose. */

import { stopCause } from '../../diagnosis/facts/actual-state.ts';
import type { HostPortView, MachineView, TaskView } from '../../protocol/snapshot.ts';

/** Returns none for a task that has ended or whose host has failed, although the managers still list its ports. */
export function openHostPorts(task: TaskView, host: MachineView | undefined): readonly HostPortView[] {
  return task.hostPorts && task.state === 'running' && stopCause(task, host) === null ? task.hostPorts : [];
}

export const portText = ({ published, target, protocol }: HostPortView): string => `${published}→${target}/${protocol}`;
