/**
 * A database runs several tasks, which have separate data or write to the same files. Databases that replicate their
 * data are left out.
 */
import { latest } from '../../facts/history/event-ref.ts';
import { serviceRule } from '../rule.ts';

export const separateDatabases = serviceRule<'separate-databases'>((service, situation) => {
  // `folder` is where the database keeps its data. It is absent for any other service.
  const { unreplicatedData: folder, mounts = [] } = service;
  const history = folder && situation.historyOf(service);
  if (!history) return null;
  // The history has a record of every task, past or present, by slot.
  const records = history.tasks;
  const tasks = records.flatMap(({ id }) => situation.tasks.get(id) ?? []).filter(situation.runs);
  if (tasks.length < 2) return null;
  // The innermost mount that contains the data folder.
  const [mount] = mounts
    .filter(({ target }) => `${folder}/`.startsWith(target.replace(/\/*$/, '/')))
    .sort((a, b) => b.target.length - a.target.length);
  // Where each task's data is: in its own container, in a volume of its node, or in shared storage (null).
  const places = tasks.map(({ id, machine }) => {
    if (!mount?.source) return id;
    const volume = situation.machineNamed(machine)?.volumes?.find(({ name }) => name === mount.source);
    return volume?.shared ? null : machine;
  });
  return {
    severity: 'note',
    // It dates from the latest added replica (`opensSlot`), and not from a task that only replaces another.
    since: latest([history.created, ...records.map(({ opensSlot, running }) => (opensSlot ? running : null))]),
    // The number of separate copies of the data. With 1, all tasks write to the same files.
    figures: { count: new Set(places).size },
  };
});
