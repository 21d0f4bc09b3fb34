/** Gives the page's state in an autosave today's shape: its activity, its student and its steps' histories. */
import type { SavedView } from '../../protocol/autosave.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';

/** The page validates the result, so whatever is malformed is passed on. Migrating twice changes nothing. */
export function migrateView(saved: unknown): SavedView {
  const { history, ...view }: SavedView = fieldsOf(saved);
  const { assignment, student } = fieldsOf(view.assigned);
  // Earlier releases saved no record of the activity, but only the fields of a lesson.
  if (!view.record) {
    if (typeof assignment === 'string') view.record = { activity: { kind: 'homework', assignment } };
    else if (typeof view.lesson === 'string') view.record = { activity: { kind: 'lesson', lesson: view.lesson } };
  }
  // They named the student only while an item of the assignment was running.
  if (view.student === undefined && typeof student === 'string' && !view.isSettingUp) view.student = student;
  // They saved a history only for the furthest step.
  const histories = Object.entries({
    ...(history !== undefined && { [typeof view.step === 'number' ? view.step : 0]: history }),
    ...fieldsOf(view.histories),
  });
  if (histories.length > 0)
    view.histories = Object.fromEntries(histories.map(([step, one]) => [step, one && migrateHistory(one)]));
  return view;
}

/** Earlier releases saved one moment, or null, where there is now one for each branch. */
function migrateHistory(history: unknown): object {
  const { sightings, done } = fieldsOf(history);
  const listOf = (moments: unknown): unknown[] => [moments ?? []].flat();
  return {
    ...fieldsOf(history),
    sightings: Array.isArray(sightings) ? sightings.map(listOf) : sightings,
    done: listOf(done),
  };
}
