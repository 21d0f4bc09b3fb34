/**
 * Stores the activity, which is what the page is being used for: free play, a lesson, homework, a lab sheet, a talk or
 * a comparison. The layout, the URL and the tab's title follow from it. `switching.ts` moves between activities.
 */
import { create } from 'zustand';
import type { SavedView } from '../../../protocol/autosave.ts';
import { useCluster } from '../cluster-store.ts';
import { isLessonFigure } from '../is-lesson-figure.ts';
import { type Activity, type ActivityRecord, FREE_PLAY } from './record.ts';

export interface ActivityState extends ActivityRecord {
  /**
   * `requested`: its code or its autosave is loading. `preparing`: it is building a cluster. Only a `ready` activity is
   * saved with its cluster, and is ended by another one that arrives.
   */
  phase: 'requested' | 'preparing' | 'ready';
  /** The cluster on screen is not yet the activity's, so it is hidden and takes no input. */
  hidesCluster: boolean;
  /** Empty in free play. */
  title: string;
  /** Further data that the activity saves with its cluster. */
  details: SavedView;
  /** The activity is changing its cluster by itself, as it also does while it is `preparing`. */
  isScripted: boolean;
  resumed: Resumption | null;
  /** A message for the user on how the lesson or sheet has changed since their last visit. */
  note: string;
  /** Aborted when the activity ends. */
  signal: AbortSignal;
}

/** Describes how to begin afresh when saved work was opened instead of the lesson or sheet that the user asked for. */
export interface Resumption {
  /** Opens what the user asked for. It is called if the saved work turns out to be unusable. */
  begin(): Promise<unknown>;
  /** Starts over. It is absent for homework and tests, whose answers are final. */
  startOver?(): Promise<unknown>;
}

/** The state with which every activity begins, besides its record. */
export const INITIAL_ACTIVITY_STATE: Omit<ActivityState, keyof ActivityRecord | 'signal'> = {
  phase: 'requested',
  hidesCluster: false,
  title: '',
  details: {},
  isScripted: false,
  resumed: null,
  note: '',
};

export const useActivity = create<ActivityState>()(() => ({
  ...FREE_PLAY,
  ...INITIAL_ACTIVITY_STATE,
  signal: new AbortController().signal,
}));

export const forgetResumption = (): void => useActivity.setState({ resumed: null, note: '' });

export const recordOf = ({ activity, cluster, home, replaced, undone }: ActivityRecord): ActivityRecord => ({
  activity,
  cluster,
  home,
  replaced,
  undone,
});

const isLesson = ({ activity }: ActivityState): boolean => ['lesson', 'homework', 'sheet'].includes(activity.kind);
const isTalk = ({ activity }: ActivityState): boolean => activity.kind === 'talk';

/** Returns true during a lesson, homework or a lab sheet, and in the cluster embedded in a lesson's web page. */
export const useHasLesson = (): boolean => useActivity(isLesson) || isLessonFigure;
export const hasLesson = (): boolean => isLesson(useActivity.getState());

export const useHasSheet = (): boolean => useActivity(({ activity }) => activity.kind === 'sheet');

export const useIsPresenting = (): boolean => useActivity(isTalk);
export const isPresenting = (): boolean => isTalk(useActivity.getState());

export function waitForActivity(condition: (state: ActivityState) => boolean): Promise<void> {
  return new Promise((resolve) => {
    if (condition(useActivity.getState())) return resolve();
    const stop = useActivity.subscribe((state) => {
      if (!condition(state)) return;
      stop();
      resolve();
    });
  });
}

/** Resolves once no activity is loading or building its cluster. */
export const activityReady = (): Promise<void> => waitForActivity(({ phase }) => phase === 'ready');

/** Replaces the whole state. Only `transition` may call it, because that ends the activity that is left. */
export function replaceActivity(state: ActivityState): void {
  useActivity.setState(state);
}

export const setActivityTitle = (title: string): void => useActivity.setState({ title });
export const showActivityNote = (note: string): void => useActivity.setState({ note });
export const saveActivityDetails = (details: SavedView): void => useActivity.setState({ details });
export const setScripted = (isScripted: boolean): void => useActivity.setState({ isScripted });
export const uncoverCluster = (): void => useActivity.setState({ hidesCluster: false });
export const setHomeCluster = (home: string | null): void => useActivity.setState({ home });
export const setReplacedClusters = (replaced: ActivityRecord['replaced']): void => useActivity.setState({ replaced });

/** Notes the activity's position, and leaves its phase and its cluster as they are. */
export function setActivityPosition(activity: Activity, title = useActivity.getState().title): void {
  useActivity.setState({ activity, title });
}

/** Updates a talk's position. Each of its stops has its own cluster, which the talk may or may not control. */
export function setTalkPosition(stop: Pick<ActivityState, 'activity' | 'cluster' | 'title' | 'isScripted'>): void {
  useActivity.setState(stop);
}

/** Marks a resumed activity as `preparing`, whatever its phase was. */
export const prepareResumedActivity = (title: string): void => useActivity.setState({ title, phase: 'preparing' });

/** The activity is about to replace its cluster. Until it is ready again, a reload returns to the old one. */
export function prepareActivity(): void {
  if (useActivity.getState().phase === 'ready') useActivity.setState({ phase: 'preparing' });
}

/** Marks the activity as `ready`. The cluster that is shown becomes its own, unless `change` names another. */
export function markActivityReady(
  change: Partial<Pick<ActivityState, 'cluster' | 'details'>> & { activity?: Activity } = {},
): void {
  useActivity.setState({ phase: 'ready', hidesCluster: false, cluster: useCluster.getState().entry, ...change });
}

// Follows a change of the cluster's autosave id, as when the engine has loaded or the entry has been copied.
useCluster.subscribe(({ entry, sessionNumber }, before) => {
  if (entry === before.entry || sessionNumber !== before.sessionNumber) return;
  const { phase, cluster } = useActivity.getState();
  if (phase === 'ready' && cluster === before.entry) useActivity.setState({ cluster: entry });
});
