/** Each node's reservations against its capacity, which is what the scheduler's resource filter compares. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import type { TaskView } from '../../../protocol/snapshot.ts';
import { NO_SERVICE } from '../../look/identity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import {
  amountText,
  isNearlyFull,
  RESERVING_STATES,
  type Reservation,
  reservationsOf,
  reservedName,
  shareText,
} from '../../state/reservations.ts';
import { serviceWithId, taskName } from '../../state/rows.ts';
import { useTaskStyle } from '../parts/task-style.ts';
import { TASK_SURFACE } from '../shared/hue-style.ts';
import { objectProps } from '../shared/objects/object-props.ts';
import { taskCondition } from '../shared/task-condition.ts';
import { NodeName, NodeTable } from './node-table.tsx';

/** A larger cluster shows its fullest nodes. */
const MAX_ROWS = 50;
const MAX_PENDING = 3;

const highestUtilisation = (reservations: readonly Reservation[]): number =>
  Math.max(...reservations.map(({ reserved, capacity }) => reserved / capacity));

export function ReservationTable({ nodes }: { nodes: ReadonlySet<string> }): JSX.Element {
  const machines = useCluster(({ snapshot }) => snapshot?.machines) ?? [];
  const tasks = useCluster(({ snapshot }) => snapshot?.tasks) ?? [];
  const rows = machines
    .filter(({ name }) => nodes.has(name))
    .map((machine) => ({ name: machine.name, id: machine.nodeId, reservations: reservationsOf(machine, tasks) }))
    .filter(({ reservations }) => reservations.length > 0);
  const reserving = tasks.filter(({ reservations }) => reservations);
  const heldBy = (id: string | null): TaskView[] =>
    reserving.filter(({ nodeId, state }) => nodeId === id && RESERVING_STATES.includes(state));
  const pending = reserving.filter(({ state, desiredState }) => state === 'pending' && desiredState === 'running');
  // Draws pending tasks on the scale of the smallest capacity, so that none seems to fit where it does not.
  const smallest = rows[0]?.reservations.map((first, at) =>
    rows.map(({ reservations }) => reservations[at] ?? first).reduce((a, b) => (b.capacity < a.capacity ? b : a)),
  );
  const count = rows.length - MAX_ROWS;
  if (count > 0) rows.sort((a, b) => highestUtilisation(b.reservations) - highestUtilisation(a.reservations));
  const note = sentences(
    count > 0 && t`Nodes with less reserved are not listed: ${count}.`,
    t`The scheduler counts reservations, not what the tasks really use.`,
  );
  return (
    <div className="min-h-0 overflow-y-auto px-2 pb-2 text-small">
      <NodeTable columns={[reservedName('cpu'), reservedName('memory')]} note={note}>
        {rows.slice(0, MAX_ROWS).map(({ name, id, reservations }) => (
          <tr key={name}>
            <NodeName name={name} />
            {reservations.map((reservation) => (
              <ShareCell key={reservation.resource} reservation={reservation} tasks={heldBy(id)} />
            ))}
          </tr>
        ))}
        {pending.length > 0 && (
          <tr>
            <th scope="row" className="text-danger">
              {t`Pending`}
              {pending.length > MAX_PENDING && ` (${pending.length})`}
            </th>
            {smallest?.map((scale) => (
              <td key={scale.resource} className="space-y-0.5 py-0.5">
                {pending.slice(0, MAX_PENDING).map((task) => (
                  <Share key={task.id} task={task} of={scale} />
                ))}
              </td>
            ))}
          </tr>
        )}
      </NodeTable>
    </div>
  );
}

function ShareCell({ reservation, tasks }: { reservation: Reservation; tasks: readonly TaskView[] }): JSX.Element {
  return (
    <td className={`py-0.5 w-2/5 ${isNearlyFull(reservation) ? 'font-bold' : ''}`}>
      {shareText(reservation)}
      <div
        data-hint={t`The node's capacity. The grey part is not reserved.`}
        className="flex min-h-1 overflow-hidden rounded-control bg-line"
      >
        {tasks.map((task) => (
          <Share key={task.id} task={task} of={reservation} />
        ))}
      </div>
    </td>
  );
}

/** One task's reservation, on the scale of a node's capacity. */
function Share({ task, of }: { task: TaskView; of: Reservation }): JSX.Element | null {
  const hueIndex = useCluster(({ snapshot }) => serviceWithId(snapshot, task.serviceId)?.hueIndex ?? NO_SERVICE);
  const look = useCluster(({ snapshot }) => (snapshot ? taskCondition(task, snapshot).look : 'pending'));
  const paint = useTaskStyle({ look, hueIndex }, 'line');
  const amount = task.reservations?.[of.resource === 'cpu' ? 'nanoCpus' : 'memoryBytes'];
  if (!amount) return null;
  return (
    <div
      {...objectProps(`task:${task.id}`)}
      data-hint={`${taskName(task)}: ${amountText(of.resource, amount)}`}
      className={`@container h-6 text-center text-small/5.5 font-semibold in-data-compact:h-3.5 in-data-compact:leading-3 ${TASK_SURFACE}`}
      style={{ width: `${100 * Math.min(1, amount / of.capacity)}%`, ...paint }}
    >
      <p className="truncate @max-[56px]:hidden">{taskName(task)}</p>
    </div>
  );
}
