/** Which lessons have been finished and where each was left, kept in the browser. */
import { readSetting, writeSetting } from '../../state/panels.ts';

export interface Progress {
  /** Lessons that have been finished once. */
  done: readonly string[];
  /** The step at which a lesson was left. */
  steps: Readonly<Record<string, number>>;
  /** The total points for fixed incidents. */
  points: number;
}

const setting = 'swarmscope.lessons';
const nothing: Progress = { done: [], steps: {}, points: 0 };

/** Reads the stored progress, or returns empty progress if it is invalid. */
export function readProgress(text: string | null = readSetting(setting)): Progress {
  if (text === null) return nothing;
  try {
    const { done, steps, points } = JSON.parse(text) as Partial<Record<keyof Progress, unknown>>;
    return {
      done: Array.isArray(done) ? done.filter((id): id is string => typeof id === 'string') : [],
      steps: Object.fromEntries(
        Object.entries(typeof steps === 'object' && steps !== null ? steps : {}).filter(([, step]) =>
          Number.isSafeInteger(step),
        ),
      ) as Record<string, number>,
      points: typeof points === 'number' && Number.isSafeInteger(points) ? Math.max(0, points) : 0,
    };
  } catch {
    // The stored value is corrupt, so the course starts over.
    return nothing;
  }
}

export function writeProgress(progress: Progress): void {
  writeSetting(setting, JSON.stringify(progress));
}
