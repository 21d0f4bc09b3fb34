/** Persists the teacher's assignments. Each includes its lessons' source, so grading uses what was handed out. */
import * as v from 'valibot';
import { create } from 'zustand';
import {
  type Assignment,
  formatSchema,
  instructionsSchema,
  predictionsSchema,
} from '../../../course/grading/assignment.ts';
import {
  isSameVersion,
  packVersions,
  unpackVersions,
  withoutEarlierVersions,
} from '../../../course/grading/earlier-versions.ts';
import { askForPersistentStorage } from '../../state/persistent-storage.ts';
import { onSettingFromOtherTab, readSetting, writeSetting } from '../../state/settings.ts';
import { courseSource } from '../store/whole-course.ts';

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
  /** The items have changed since they were last shared. */
  isEdited: v.optional(v.boolean()),
  /** The versions that were shared and then edited. After Undo, the current one is among them. */
  earlier: v.optional(v.object({ versions: v.array(v.array(v.string())), sources: v.record(v.string(), v.string()) })),
  isDeleted: v.optional(v.boolean()),
});
type Entry = v.InferOutput<typeof entrySchema>;
type Version = Assignment['items'];

/** Entries by id. A corrupt value counts as empty. An entry that this version cannot read is kept for another. */
const storedSchema = v.fallback(v.pipe(v.string(), v.parseJson(), v.record(v.string(), v.unknown())), {});

/** The changes that the storage has refused. `undefined` stands for a deletion. */
let unsaved: Record<string, Entry | undefined> = {};

/** Reads the storage anew, because another tab may have written to it. */
const readEntries = (): Record<string, unknown> => ({ ...v.parse(storedSchema, readSetting(STORAGE_KEY)), ...unsaved });

const versionsIn = ({ items, earlier }: Entry): Version[] => (earlier ? unpackVersions(items, earlier) : []);

/** Releases up to 1.3.0 stored no format. */
function migrate(entry: Entry & { id: string }): Assignment {
  const { id, title, instructions, predictions, format = 1, items } = entry;
  const earlier = versionsIn(entry).filter((version) => !isSameVersion(version, items));
  return {
    id,
    title,
    instructions,
    predictions,
    format: format ?? undefined,
    items,
    ...(earlier.length > 0 && { earlier }),
  };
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

function entryOf(id: string): Entry {
  const entry = readEntries()[id];
  return v.is(entrySchema, entry) ? entry : { title: '', items: [] };
}

const updateEntry = (id: string, changes: Partial<Entry>): void => writeEntry(id, { ...entryOf(id), ...changes });

/** Stores an assignment, replacing the one with the same id. Every version that was shared is kept. */
export function saveAssignment({
  id,
  title,
  instructions,
  predictions,
  format,
  items,
  earlier = [],
}: Assignment): void {
  void askForPersistentStorage();
  const stored = entryOf(id);
  const isChanged = !isSameVersion(stored.items, items);
  const replaced = isChanged && stored.isShared && !stored.isEdited ? [stored.items] : [];
  const all = [...replaced, ...versionsIn(stored), ...earlier];
  const distinct = all.filter((version, index) => all.findIndex((one) => isSameVersion(one, version)) === index);
  updateEntry(id, {
    title,
    instructions,
    predictions,
    format: format ?? null,
    items: [...items],
    earlier: packVersions({ items, earlier: distinct }),
    isEdited: isChanged || stored.isEdited,
    isDeleted: false,
  });
}

export const markShared = (id: string): void => updateEntry(id, { isShared: true, isEdited: false });
export const deleteAssignment = (id: string): void => updateEntry(id, { isDeleted: true });
export const deletePermanently = (id: string): void => writeEntry(id, undefined);

/** Returns the assignment without its earlier versions, and the unchanged course lessons, which a student's page has. */
export function forSharing(assignment: Assignment): Assignment {
  const items = assignment.items.map((item) => (item.source === courseSource(item.id) ? { id: item.id } : item));
  return { ...withoutEarlierVersions(assignment), items };
}
