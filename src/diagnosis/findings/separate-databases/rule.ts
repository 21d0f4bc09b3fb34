/**
 * A database runs several tasks, which have separate data or write to the same files. Databases that replicate their
 * data are left out.
 */
import { countDataSets } from '../../assessment/data-sets.ts';
import { latest } from '../../facts/history/event-ref.ts';
import { serviceRule } from '../rule.ts';

export const separateDatabases = serviceRule<'separate-databases'>((service, situation) => {
  // `folder` is where the database keeps its data. It is absent for any other service.
  const { unreplicatedData: folder } = service;
  const history = folder && situation.historyOf(service);
  if (!history) return null;
  // The history has a record of every task, past or present, by slot.
  const records = history.tasks;
  const tasks = records.flatMap(({ id }) => situation.tasks.get(id) ?? []).filter(situation.runs);
  if (tasks.length < 2) return null;
  const hosts = tasks.map(({ machine }) => situation.machineNamed(machine));
  const count = countDataSets(service, folder, hosts);
  // Other servers lock their files, or replace them whole.
  const corrupts = count === 1 && /postg/i.test(`${folder} ${service.image}`);
  return {
    severity: corrupts ? 'problem' : 'note',
    // It dates from the latest added replica (`opensSlot`), and not from a task that only replaces another.
    since: latest([history.created, ...records.map(({ opensSlot, running }) => (opensSlot ? running : null))]),
    figures: { count, ...(corrupts && { corrupts }) },
  };
});
