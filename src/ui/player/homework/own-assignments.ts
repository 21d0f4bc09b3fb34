/** Persists the teacher's assignments. Each includes its lessons' source, so grading uses what was handed out. */
import * as v from 'valibot';
import { create } from 'zustand';
import {
  type Assignment,
  formatSchema,
  instructionsSchema,
  predictionsSchema,
} from '../../../course/grading/assignment.ts';
import { askForPersistentStorage } from '../../state/persistent-storage.ts';
import { onSettingFromOtherTab, readSetting, writeSetting } from '../../state/settings.ts';
import { lessonSources } from '../store/course.ts';

interface OwnAssignments {
  assignments: Assignment[];
  /** The assignments in the trash, which can be restored. */
  deleted: Assignment[];
  /** The ids of the assignments that have been shared with students. */
  shared: string[];
  /** The browser's storage is full or blocked, so only a file outlives the page. */
  isLost: boolean;
}

const STORAGE_KEY = 'swarmscope.own-assignments';

const entrySchema = v.looseObject({
  title: v.string(),
  instructions: instructionsSchema,
  predictions: predictionsSchema,
  /** Null if its file states none. */
  format: v.nullish(formatSchema),
  items: v.array(v.object({ id: v.string(), source: v.exactOptional(v.string()) })),
  isShared: v.optional(v.boolean()),
  isDeleted: v.optional(v.boolean()),
});
type Entry = v.InferOutput<typeof entrySchema>;

/** Entries by id. A corrupt value counts as empty. An entry that this version cannot read is kept for another. */
const storedSchema = v.fallback(v.pipe(v.string(), v.parseJson(), v.record(v.string(), v.unknown())), {});

/** The changes that the storage has refused. `undefined` stands for a deletion. */
let unsaved: Record<string, Entry | undefined> = {};

/** Reads the storage anew, because another tab may have written to it. */
const readEntries = (): Record<string, unknown> => ({ ...v.parse(storedSchema, readSetting(STORAGE_KEY)), ...unsaved });

/** Releases up to 1.3.0 stored no format. */
function migrate({ id, title, instructions, predictions, format = 1, items }: Entry & { id: string }): Assignment {
  return { id, title, instructions, predictions, format: format ?? undefined, items };
}

function currentState(): OwnAssignments {
  const readable = Object.entries(readEntries()).flatMap(([id, entry]) =>
    v.is(entrySchema, entry) ? [{ ...entry, id }] : [],
  );
  return {
    assignments: readable.filter(({ isDeleted }) => !isDeleted).map(migrate),
    deleted: readable.filter(({ isDeleted }) => isDeleted).map(migrate),
    shared: readable.filter(({ isShared }) => isShared).map(({ id }) => id),
    isLost: Object.keys(unsaved).length > 0,
  };
}

export const useOwnAssignments = create<OwnAssignments>()(currentState);

onSettingFromOtherTab(STORAGE_KEY, () => useOwnAssignments.setState(currentState()));

function writeEntry(id: string, entry: Entry | undefined): void {
  unsaved[id] = entry;
  if (writeSetting(STORAGE_KEY, JSON.stringify(readEntries()))) unsaved = {};
  useOwnAssignments.setState(currentState());
}

function updateEntry(id: string, changes: Partial<Entry>): void {
  const entry = readEntries()[id];
  writeEntry(id, { ...(v.is(entrySchema, entry) ? entry : { title: '', items: [] }), ...changes });
}

/** Stores an assignment, replacing the one with the same id. */
export function saveAssignment({ id, title, instructions, predictions, format, items }: Assignment): void {
  void askForPersistentStorage();
  updateEntry(id, { title, instructions, predictions, format: format ?? null, items: [...items], isDeleted: false });
}

export const markShared = (id: string): void => updateEntry(id, { isShared: true });
export const deleteAssignment = (id: string): void => updateEntry(id, { isDeleted: true });
export const deletePermanently = (id: string): void => writeEntry(id, undefined);

/** Returns the assignment without the Markdown of unchanged course lessons, which the student's page has too. */
export function forSharing(assignment: Assignment): Assignment {
  const items = assignment.items.map((item) => (item.source === lessonSources.get(item.id) ? { id: item.id } : item));
  return { ...assignment, items };
}
