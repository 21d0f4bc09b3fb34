/**
 * The task table of `service ps`, `node ps` and `stack ps`. A slot's tasks are grouped, newest first, and older ones
 * are prefixed with ` \_ `.
 * Source: `cli: cli/command/task/print.go`, `formatter.go`.
 */

import type { Task } from '../../../docker/engine-api.ts';
import { withoutDigest } from '../../../docker/image-reference.ts';
import { humanDuration } from '../../../lib/text/human-duration.ts';
import { boolFlag, stringFlag } from '../../flags/flag-types.ts';
import { ageMilliseconds, compareTimes } from '../../opts/api-times.ts';
import { ellipsis } from '../../opts/ellipsis.ts';
import type { Listing } from '../../table/listing.ts';
import { compareNaturally } from '../../table/natural-order.ts';
import { truncateId } from '../../table/truncate-id.ts';
import { capitalize } from '../capitalize.ts';
import type { CommandContext } from '../command.ts';
import { printListing } from '../format-flag.ts';
import { IdResolver } from './id-resolver.ts';

/** Flags of all three commands beside `--filter`. */
export const taskTableFlags = {
  format: stringFlag({ name: 'format', description: 'Print what a Go template makes of each task' }),
  noResolve: boolFlag({ name: 'no-resolve', description: 'Print IDs instead of names' }),
  noTrunc: boolFlag({ name: 'no-trunc', description: 'Print IDs and texts in full' }),
  quiet: boolFlag({ name: 'quiet', shorthand: 'q', description: 'Print IDs of tasks alone' }),
};

/** A task with its display names. */
interface TaskRow {
  task: Task;
  name: string;
  node: string;
  image: string;
  isTruncated: boolean;
  now: number;
}

/** Errors longer than this are cut. */
const longestError = 30;

const taskListing: Listing<TaskRow> = {
  typeName: '*task.taskContext',
  fields: {
    ID: { header: 'ID', value: ({ task, isTruncated }) => (isTruncated ? truncateId(task.ID) : task.ID) },
    Name: { header: 'NAME', value: ({ name }) => name },
    Image: { header: 'IMAGE', value: ({ image }) => image },
    Node: { header: 'NODE', value: ({ node }) => node },
    DesiredState: { header: 'DESIRED STATE', value: ({ task }) => capitalize(task.DesiredState) },
    CurrentState: { header: 'CURRENT STATE', value: currentState },
    Error: { header: 'ERROR', value: errorOf },
    Ports: { header: 'PORTS', value: ({ task }) => portsOf(task) },
  },
  table: '{{.ID}}\t{{.Name}}\t{{.Image}}\t{{.Node}}\t{{.DesiredState}}\t{{.CurrentState}}\t{{.Error}}\t{{.Ports}}',
};

/** Per-command options. */
export interface PrintTasksOptions {
  /** True if `-q` prints full IDs even without `--no-trunc`, as in `service ps` but not `node ps` or `stack ps`. */
  quietIsFull?: boolean;
}

/** Prints the tasks as the command's flags say; returns the exit status. */
export async function printTasks(
  context: CommandContext,
  tasks: readonly Task[],
  { quietIsFull = true }: PrintTasksOptions = {},
): Promise<number> {
  const { api, flags, process } = context;
  const [format, quiet] = [flags.get(taskTableFlags.format), flags.get(taskTableFlags.quiet)];
  const resolver = new IdResolver(api, flags.get(taskTableFlags.noResolve));
  const isTable = format.startsWith('table') || (format === '' && !quiet);
  const named = await inOrder(tasks, resolver);
  const nodes = await resolver.nodes(named.map(({ task }) => task.NodeID ?? ''));
  const isTruncated = !flags.get(taskTableFlags.noTrunc) && !(quiet && quietIsFull);
  const now = process.host.clock.now();
  const images = new Map<string, string>();
  const imageOf = ({ Spec }: Task): string => {
    const image = Spec.ContainerSpec?.Image ?? '';
    // Caches the result, because thousands of tasks share a few images.
    if (!images.has(image)) images.set(image, isTruncated ? withoutDigest(image) : image);
    return images.get(image)!;
  };
  const rows = named.map(({ task, name }, i): TaskRow => {
    const isOlder = isTable && name === named[i - 1]?.name;
    return {
      task,
      name: isOlder ? ` \\_ ${name}` : name,
      node: nodes.get(task.NodeID ?? '')!,
      image: imageOf(task),
      isTruncated,
      now,
    };
  });
  return printListing(context, taskListing, rows, { format, quiet });
}

/** Tasks with their names (`web.1`; global: `web.NODEID`), by name, the newest of each first. */
async function inOrder(tasks: readonly Task[], resolver: IdResolver): Promise<{ task: Task; name: string }[]> {
  const services = await resolver.services(tasks.map(({ ServiceID = '' }) => ServiceID));
  const named = tasks.map((task) => ({
    task,
    name: `${services.get(task.ServiceID ?? '')}.${task.Slot || (task.NodeID ?? '')}`,
  }));
  return named.sort((a, b) => {
    // Within a service, slot numbers decide, because they are cheaper to compare than names.
    const isSameService = a.task.ServiceID === b.task.ServiceID && a.task.Slot && b.task.Slot;
    const order = isSameService ? a.task.Slot! - b.task.Slot! : compareNaturally(a.name, b.name);
    return order || compareTimes(b.task.CreatedAt, a.task.CreatedAt);
  });
}

function currentState({ task, now }: TaskRow): string {
  const age = humanDuration(ageMilliseconds(task.Status.Timestamp, now)).toLowerCase();
  return `${capitalize(task.Status.State)} ${age} ago`;
}

function errorOf({ task, isTruncated }: TaskRow): string {
  const error = task.Status.Err ?? '';
  if (error === '') return '';
  return `"${isTruncated ? ellipsis(error, longestError) : error}"`;
}

/** Ports published on the task's own node (mode host). */
function portsOf({ Status }: Task): string {
  const ports = Status.PortStatus?.Ports ?? [];
  return ports.map((port) => `*:${port.PublishedPort ?? 0}->${port.TargetPort ?? 0}/${port.Protocol ?? ''}`).join(',');
}
