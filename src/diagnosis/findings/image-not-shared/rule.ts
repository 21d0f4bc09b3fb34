/** One node has an image that the others cannot pull. This happens when it was built there and never pushed. */
import { earliest } from '../../facts/history/event-ref.ts';
import { hasCurrentSpec, type TaskRecord } from '../../facts/history/task-record.ts';
import { serviceRule } from '../rule.ts';

const lackedImage = ({ failure, pullRefusal }: TaskRecord): boolean =>
  failure?.kind === 'rejected' &&
  !failure.wasDiskFull &&
  (pullRefusal ?? 'no-registry') === 'no-registry' &&
  failure.error.includes('No such image');

export const imageNotShared = serviceRule<'image-not-shared'>((service, situation) => {
  const history = situation.historyOf(service);
  if (!history || history.failedSlots.size === 0 || situation.countsOf(service).believed === 0) return null;
  const ofSpec = (slots: Iterable<TaskRecord[]>): TaskRecord[] =>
    [...slots].flat().filter((task) => hasCurrentSpec(task, history.specChanged));
  const rejected = ofSpec(history.failedSlots).filter(lackedImage);
  if (rejected.length === 0) return null;
  const started = ofSpec(history.slots.values()).filter(({ running }) => running);
  const holder = started.find(({ exited, stopped }) => !exited && !stopped)?.node;
  const lacking = [...new Set(rejected.flatMap(({ node }) => node ?? []))].sort();
  // `holder` runs a task, so it has the image. The note ends once a task starts on a node that lacked it.
  if (!holder || started.some(({ node }) => lacking.includes(node ?? ''))) return null;
  const since = earliest(rejected.map(({ failure }) => failure?.streakSince));
  const lacksRegistry = rejected.at(-1)?.pullRefusal === 'no-registry';
  return {
    severity: 'note',
    since,
    figures: { image: service.image, holder, lacking, ...(lacksRegistry && { lacksRegistry }) },
  };
});
