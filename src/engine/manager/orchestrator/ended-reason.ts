import type { TaskReason } from '../../../protocol/reasons.ts';
import type { Task } from '../../store/objects.ts';

/** Why a task that has ended needs a replacement. */
export const endedReason = ({ status: { err, message } }: Task): TaskReason =>
  err ? { code: 'task-error', error: err } : { code: 'task-stopped', message };
