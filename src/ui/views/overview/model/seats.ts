/** Gives each task of a node a seat that it keeps, by replaying their arrivals since the user's last action. */
import type { Micros } from '../../../../protocol/events.ts';
import type { TaskView } from '../../../../protocol/snapshot.ts';

/**
 * Returns for each seat the tasks that it has had, oldest first. A newcomer takes the first free seat. If none of the `reserved` is
 * free, it takes that of a task that has been shut down, and only then adds one.
 */
export function seatTasks(
  before: readonly TaskView[],
  newcomers: readonly TaskView[],
  reserved: number,
  leavesAt: (task: TaskView) => Micros,
): TaskView[][] {
  const seats = before.map((task) => [task]);
  while (seats.length < reserved) seats.push([]);
  for (const task of newcomers) {
    const isFree = (last: TaskView | undefined): boolean => !last || leavesAt(last) <= task.createdAt;
    const yields = ({ state, since }: TaskView): boolean => state === 'shutdown' && since <= task.createdAt;
    const seat = seats.find((one) => isFree(one.at(-1))) ?? seats.find((one) => yields(one.at(-1)!));
    if (seat) seat.push(task);
    else seats.push([task]);
  }
  return seats;
}
