/** Converts between an activity (such as a lesson at a step) and the query parameters of the page's URL. */
import { lessonInUrl, packedLessonInUrl, parameterIn, sessionInUrl, sheetInUrl } from '../requested-session.ts';
import { VIEW_PARAMETERS } from '../view-parameters.ts';
import type { Activity } from './record.ts';

const ACTIVITY_PARAMETERS = ['step', 'homework', 'sheet', 'talk', 'scene', 'stop', 'compare', 'what-if'];
/** These parameters describe the cluster that the page opened with. */
const CLUSTER_PARAMETERS = ['start', 'visitors', 'simulate', ...VIEW_PARAMETERS, 'paused', 'play', 'filter'];

/** Reads a parameter that counts from 1. */
function indexIn(search: string, name: string): number | undefined {
  const number = Number(parameterIn(search, name));
  return Number.isSafeInteger(number) && number > 0 ? number - 1 : undefined;
}

export function activityInUrl(search: string, hash: string): Activity {
  const parameters = new URLSearchParams(search);
  const named = (name: string): string => parameterIn(search, name) ?? '';
  // An embedded page has no room for a lesson or a comparison.
  const isFullPage = !parameters.has('embed');
  // An assignment (`#a=`) or a sheet in the fragment wins, as it may have been pasted after another activity's URL.
  if (isFullPage && hash.startsWith('#a=')) return { kind: 'free' };
  // A packed lesson opens over free play too, but an embed plays it as a scene.
  const linked = packedLessonInUrl(hash);
  if (linked !== null) return isFullPage ? { kind: 'free' } : { kind: 'talk', source: { linked } };
  if (isFullPage && sheetInUrl(hash)) return { kind: 'sheet', address: '' };
  const lesson = lessonInUrl(search);
  if (isFullPage && lesson) return { kind: 'lesson', lesson, step: indexIn(search, 'step') };
  if (isFullPage && parameters.has('homework')) return { kind: 'homework', assignment: named('homework') };
  if (isFullPage && parameters.has('sheet')) return { kind: 'sheet', address: named('sheet') };
  if (parameters.has('talk'))
    return { kind: 'talk', source: named('talk') ? { talk: named('talk') } : null, stop: indexIn(search, 'stop') };
  if (parameters.has('scene')) return { kind: 'talk', source: named('scene') ? { scene: named('scene') } : null };
  if (isFullPage && parameters.has('compare')) return { kind: 'comparison', preset: named('compare') };
  return { kind: 'free' };
}

function parametersOf(activity: Activity): Record<string, string | number | undefined> {
  switch (activity.kind) {
    case 'free':
      return { homework: activity.homework };
    case 'lesson':
      return { lesson: activity.lesson, step: activity.step ? activity.step + 1 : undefined };
    case 'homework':
      return { homework: activity.assignment };
    case 'sheet':
      return { sheet: activity.address };
    case 'comparison':
      return { compare: activity.preset };
    case 'talk': {
      const { source, stop = 0 } = activity;
      if (source && 'talk' in source) return { talk: source.talk, stop: stop + 1 };
      return source && 'scene' in source ? { scene: source.scene } : { talk: '' };
    }
  }
}

/** Returns the URL `page` with this activity. `isOtherCluster` drops the parameters of the initial cluster. */
export function urlWithActivity(activity: Activity, page: string, isOtherCluster: boolean): string {
  const url = new URL(page);
  // The address of a lesson's file stays until that has been fetched.
  const dropsLesson = activity.kind === 'lesson' || lessonInUrl(url.search) !== null;
  const dropped = [
    ...ACTIVITY_PARAMETERS,
    ...(dropsLesson ? ['lesson'] : []),
    ...(isOtherCluster ? CLUSTER_PARAMETERS : []),
  ];
  // The other parameters keep their spelling: the plus in `start=1+2` is no space.
  const kept = url.search
    .slice(1)
    .split('&')
    .filter((part) => part !== '' && !dropped.includes(part.split('=')[0]!));
  const added = Object.entries(parametersOf(activity)).flatMap(([name, value]) => {
    if (value === undefined) return [];
    return value === '' ? name : `${name}=${encodeURIComponent(value)}`;
  });
  url.search = [...added, ...kept].join('&');
  if (isOtherCluster && sessionInUrl(url.hash) !== null) url.hash = '';
  return url.href;
}
