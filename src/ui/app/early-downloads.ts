/**
 * The build inlines this script. It preloads the code that the URL will need in stages, so that the most urgent gets
 * all the bandwidth and runs while the next arrives. These are only hints: the page and the worker still import
 * whatever they use.
 */
import { activityInUrl } from '../state/activity/address.ts';

/** The files of each part, from `tooling/site/code-parts.mjs`. */
declare const CODE_PARTS: Record<
  'page' | 'lesson' | 'talk' | 'terminal' | 'engine' | 'programs' | 'commands',
  string[]
> & {
  lessons: Record<string, string>;
};

const { page, lesson, lessons, talk, terminal, engine, programs, commands } = CODE_PARTS;

/** Also resolves after a failure, which the import of that file reports. */
function download(rel: 'modulepreload' | 'prefetch', files: string[]): Promise<unknown> {
  const downloadFile = (href: string): Promise<unknown> =>
    new Promise((end) => {
      document.head.append(Object.assign(document.createElement('link'), { rel, href, onload: end, onerror: end }));
    });
  return Promise.all(files.map(downloadFile));
}

async function downloadInStages(): Promise<void> {
  const activity = activityInUrl(location.search, location.hash);
  const isLesson = activity.kind === 'lesson';
  const isTalk = activity.kind === 'talk';
  const text = isLesson && Object.hasOwn(lessons, activity.lesson) ? [lessons[activity.lesson]!] : [];
  // A lesson can be read without the engine, and the page shows nothing else before it.
  await download('modulepreload', isLesson ? [...page, ...lesson, ...text] : page);
  if (isTalk) void download('modulepreload', talk);
  const first = [...engine, ...(isLesson || isTalk ? programs : [])];
  await download('prefetch', first);
  void download('modulepreload', terminal);
  await download(
    'prefetch',
    commands.filter((file) => !first.includes(file)),
  );
}

void downloadInStages();
