/**
 * The state of the Keep screen. The draft is the lecture with the teacher's edits applied in order, so Undo drops the last
 * one. Each change to what is played starts a new replay. The edits are saved with the cluster, and an edited or
 * used lesson is stored under Your lessons.
 */
import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import { i18n } from '#i18n';
import type { Lesson } from '../../../course/format/lesson.ts';
import { newFileId } from '../../../course/format/lesson-id.ts';
import { type Draft, type DraftChapter, planOf, tickedOf } from '../../../course/keep/draft.ts';
import {
  type ChapterChange,
  chapterIdsOf,
  type Edit,
  editedDraft,
  withWordsOnClients,
} from '../../../course/keep/edits.ts';
import { type ChapterResult, writeKeptLesson } from '../../../course/keep/write-lesson.ts';
import { fnv } from '../../../lib/fnv.ts';
import type { Lecture, LectureReplay, ReplayedChapter } from '../../../protocol/kept-lecture.ts';
import type { SharedItem } from '../../../protocol/own-text.ts';
import { markdownDraft, newLessonId, saveUserLesson, useUserLessons } from '../../player/store/user-lessons.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { saveKeepDraft } from '../../state/keep-draft.ts';
import { publishedTexts } from '../../state/published-texts.ts';
import { chosenTexts, hasChosen } from '../../state/sharing-choice.ts';
import { call } from '../../state/worker-client.ts';
import { type MaskedDraft, maskedDraft, type WordChoices } from './masked-draft.ts';
import { type SavedDraft, savedDraft } from './saved-draft.ts';

export type RecapOf = (chapter: ReplayedChapter) => ChapterResult['recap'];

type StoredLesson = NonNullable<SavedDraft['lesson']>;

export interface Replayed extends Omit<LectureReplay, 'chapters'> {
  /** The plan that was played, as JSON. */
  plan: string;
  /** By the key of the draft's chapter. */
  chapters: ReadonlyMap<number, ReplayedChapter & ChapterResult>;
}

interface KeepState {
  lecture: Lecture | null;
  /** The teacher's own text, and the ids of that which the lesson holds. */
  texts: readonly SharedItem[];
  included: string[];
  isAsking: boolean;
  draft: Draft | null;
  edits: readonly Edit[];
  undone: readonly Edit[];
  /** The key of the chapter that is shown. */
  selected: number;
  /** The latest replay. It stays on the screen while the next one runs. */
  replayed: Replayed | null;
  /** Null until the draft has been replayed as it is now. */
  lesson: Lesson | null;
  /** The latest texts are being masked. Meanwhile `lesson` is the one before, so that the screen does not flicker. */
  isWriting: boolean;
  /** The private values that the teacher's own words repeat. */
  repeated: readonly SharedItem[];
  wordChoices: WordChoices;
  failure: string;
  isStored: boolean;
}

const EMPTY: KeepState = {
  lecture: null,
  texts: [],
  included: [],
  isAsking: false,
  draft: null,
  edits: [],
  undone: [],
  selected: 0,
  replayed: null,
  lesson: null,
  isWriting: false,
  repeated: [],
  wordChoices: {},
  failure: '',
  isStored: false,
};

export const useKeep = create<KeepState>()(() => EMPTY);

const { getState: get, setState: set } = useKeep;

/** The lecture that is being kept. `isWanted` is true once the teacher has edited or used this lesson. */
let kept: { session: number; title: string; lesson: StoredLesson; isWanted: boolean; recapOf: RecapOf };
/** The text field of the last edit. Its keystrokes are one edit. */
let lastField: string | undefined;
/** The worker's run that is awaited, and the plan that it plays. */
let awaited: { run: string; plan: string } | null = null;
let runs = 0;
/** The latest draft whose lesson is to be written, and the worker's call that masks a draft. */
let writing: { draft: Draft } | null = null;
let masking: Promise<MaskedDraft> | undefined;

const hasCluster = (): boolean => kept.session === useCluster.getState().sessionNumber;

const isAsStored = ({ id, source }: StoredLesson): boolean =>
  source === null || useUserLessons.getState().lessons.some((one) => one.id === id && fnv(one.source ?? '') === source);

export async function listLectureTexts(privateValues?: string[]): Promise<SharedItem[]> {
  return (await call({ call: 'list-texts', isLecture: true, view: '', privateValues, published: publishedTexts() }))
    .contents;
}

/** Goes on once the teacher has chosen for the first time. */
let begin: (() => void) | null = null;

/** Asks about the teacher's own text, unless they have chosen for all of it, and then reads the current branch. */
export async function beginKeeping(recapOf: RecapOf): Promise<void> {
  const session = useCluster.getState().sessionNumber;
  set(EMPTY);
  const texts = await inWorker(READING, () => listLectureTexts());
  if (!texts) return;
  begin = () => readFirst(session, recapOf);
  set({ texts });
  if (hasChosen('keep', texts)) includeTexts(chosenTexts('keep'));
  else setAsking(true);
}

export const setAsking = (isAsking: boolean): void => set({ isAsking });

export function includeTexts(included: string[]): void {
  set({ included, isAsking: false, lesson: null });
  if (get().lecture) void read();
  else begin?.();
}

/** Continues the cluster's draft. */
function readFirst(session: number, recapOf: RecapOf): void {
  void read((lecture) => {
    const saved = savedDraft();
    const ids = chapterIdsOf(lecture);
    const hash = fnv(JSON.stringify([ids, lecture.actions]));
    // The stored lesson stays as it is if the lecture has gone on, because students may have it, or if it was changed in
    // the Markdown editor. Further edits then go to a new lesson.
    const earlier = saved?.lesson?.lecture === hash && isAsStored(saved.lesson) ? saved.lesson : null;
    const lesson = earlier ?? { id: newLessonId(), fileId: newFileId(), lecture: hash, source: null };
    const date = new Date().toLocaleDateString(i18n.locale, { dateStyle: 'long' });
    kept = { session, title: saved?.title ?? t`Lecture of ${date}`, lesson, isWanted: earlier !== null, recapOf };
    lastField = undefined;
    const edits = withWordsOnClients(lecture, saved?.edits ?? []);
    const shown = ids.indexOf(saved?.selected ?? '');
    set({ wordChoices: saved?.wordChoices ?? {} });
    set({ edits, selected: shown >= 0 ? shown : (tickedOf(editedDraft(lecture, '', edits))[0]?.key ?? 0) });
  });
}

function saveDraft(): void {
  const { lecture, edits, selected, wordChoices } = get();
  if (!lecture || !hasCluster()) return;
  const { title, lesson, isWanted } = kept;
  const shown = chapterIdsOf(lecture)[selected] ?? '';
  saveKeepDraft({
    title,
    edits: [...edits],
    selected: shown,
    wordChoices,
    lesson: isWanted ? lesson : null,
  } satisfies SavedDraft);
}

/** Decides whether a private value `stays` in the teacher's words. The commands are not affected. */
export function decideOnWords(id: string, stays: boolean): void {
  set({ wordChoices: { ...get().wordChoices, [id]: stays } });
  saveDraft();
  update();
}

/** Starts a run of the worker in place of the last one. Resolves to null if it fails, or another has replaced it. */
async function inWorker<Result>(plan: string, work: (run: string) => Promise<Result | null>): Promise<Result | null> {
  const own = { run: `keep-${++runs}`, plan };
  const replaced = awaited;
  awaited = own;
  set({ failure: '' });
  try {
    if (replaced) await call({ call: 'cancel-playtest', run: replaced.run });
    const result = awaited === own ? await work(own.run) : null;
    return awaited === own ? result : null;
  } catch (error) {
    if (awaited === own) set({ failure: messageOf(error) });
    return null;
  } finally {
    if (awaited === own) awaited = null;
  }
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

const READING = '';

async function read(onRead?: (lecture: Lecture) => void): Promise<void> {
  const privateValues = get().included;
  writing = null;
  const lecture = await inWorker(
    READING,
    async (run) => (await call({ call: 'read-lecture', run, privateValues, published: publishedTexts() })).lecture,
  );
  if (!lecture) return;
  onRead?.(lecture);
  if (awaited?.plan === READING) return;
  set({ lecture });
  update();
}

/** Derives the draft and the lesson again, and replays the draft if that is due. */
function update(): void {
  const { lecture, edits, replayed } = get();
  if (!lecture) return;
  const draft = editedDraft(lecture, kept.title, edits);
  const plan = JSON.stringify(planOf(lecture, draft));
  const canPlay = tickedOf(draft).length > 0 && awaited?.plan !== READING;
  set({ draft });
  if (canPlay && replayed?.plan === plan) return void write(lecture, draft, replayed);
  writing = null;
  set({ lesson: null, isWriting: false });
  if (canPlay && awaited?.plan !== plan) void replay(lecture, draft, plan);
}

/** Masks the teacher's texts, and only then writes the lesson, so that no exit and no stored copy has them unmasked. */
async function write(lecture: Lecture, draft: Draft, replayed: Replayed): Promise<void> {
  // The worker can mask only the values of the cluster that it has.
  const isWanted = (): boolean => writing === own && hasCluster();
  const own = { draft };
  writing = own;
  set({ isWriting: true });
  try {
    // Keystrokes that come while the worker is busy are masked together.
    await Promise.allSettled([masking]);
    if (!isWanted()) return;
    masking = maskedDraft(draft, get().included, get().wordChoices);
    const { draft: masked, repeated } = await masking;
    if (!isWanted()) return;
    const chapters = tickedOf(masked).map((chapter) => [chapter, replayed.chapters.get(chapter.key)!] as const);
    const [{ opening }, { recorded }] = [lecture, replayed];
    const source = writeKeptLesson({ id: kept.lesson.fileId, title: masked.title, opening, recorded, chapters });
    set({ lesson: markdownDraft(source, kept.lesson.id), isWriting: false, repeated, failure: '' });
    if (kept.isWanted) storeLesson();
  } catch (error) {
    if (isWanted()) set({ lesson: null, isWriting: false, failure: messageOf(error) });
  }
}

async function replay(lecture: Lecture, draft: Draft, plan: string): Promise<void> {
  const result = await inWorker(
    plan,
    async (run) => (await call({ call: 'replay-lecture', run, plan: planOf(lecture, draft) })).replay,
  );
  const now = get();
  // An Undo may have returned to the plan that is on the screen.
  if (!result || !now.lecture || !now.draft || JSON.stringify(planOf(now.lecture, now.draft)) !== plan) return;
  const chapters = tickedOf(draft).map(({ key }, index) => {
    const chapter = result.chapters[index]!;
    return [key, { ...chapter, recap: kept.recapOf(chapter) }] as const;
  });
  set({ replayed: { ...result, plan, chapters: new Map(chapters) } });
  update();
}

export function storeLesson(): void {
  const { lesson } = get();
  if (!lesson) return;
  saveUserLesson(lesson);
  kept = { ...kept, isWanted: true, lesson: { ...kept.lesson, source: fnv(lesson.source ?? '') } };
  set({ isStored: true });
  saveDraft();
}

/** The Markdown editor takes the lesson over, so this screen must not overwrite it later. */
export function handOver(): string {
  storeLesson();
  set(EMPTY);
  return kept.lesson.id;
}

function setEdits(edits: readonly Edit[], undone: readonly Edit[], field?: string): void {
  lastField = field;
  kept.isWanted = true;
  set({ edits, undone });
  saveDraft();
  update();
}

function add(edit: Edit, field?: string): void {
  const { edits } = get();
  setEdits([...(field !== undefined && field === lastField ? edits.slice(0, -1) : edits), edit], [], field);
}

const idOf = (key: number): string => chapterIdsOf(get().lecture!)[key]!;

export const renameLesson = (title: string): void => add({ is: 'title', title }, 'title');
export const joinChapter = (key: number): void => add({ is: 'join', chapter: idOf(key) });

/** `field` names the text that was typed into. */
export function changeChapter(key: number, change: ChapterChange, field?: string): void {
  add({ is: 'change', chapter: idOf(key), change }, field && `${key} ${field}`);
}

export function undoEdit(): void {
  const { edits, undone } = get();
  if (edits.length > 0) setEdits(edits.slice(0, -1), [...undone, ...edits.slice(-1)]);
}

export function redoEdit(): void {
  const { edits, undone } = get();
  if (undone.length > 0) setEdits([...edits, ...undone.slice(-1)], undone.slice(0, -1));
}

export function selectChapter(selected: number): void {
  set({ selected });
  saveDraft();
}

/** A chapter that has been joined to an earlier one is shown as part of that. */
export const selectedIn = ({ chapters }: Draft, selected: number): DraftChapter | undefined =>
  chapters.findLast(({ key }) => key <= selected);
