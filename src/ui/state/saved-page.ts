/** A saved web page is the single file of Swarmscope with a lesson in a `<meta>` element. It opens with that lesson. */
import { lessonInUrl } from './requested-session.ts';

export const LESSON_MARK = 'swarmscope-lesson';

export const lessonMarkIn = (page: Document): HTMLMetaElement | null =>
  page.querySelector(`meta[name="${LESSON_MARK}"]`);

/** Returns the lesson's file, or null in any other page. */
export const lessonOfSavedPage = (): string | null => lessonMarkIn(document)?.content ?? null;

let unrendered: Document | null = null;

/** Returns the single file as it was loaded. A page on a disk may not fetch itself. Null in any other page. */
export const copyOfSingleFile = (): Document | null => unrendered && (unrendered.cloneNode(true) as Document);

/** The single file calls this before anything is rendered, and before the URL is read. */
export function startSavedPage(): void {
  unrendered = document.cloneNode(true) as Document;
  // A reload has the state of its activity. A learning platform may add parameters of its own.
  if (lessonOfSavedPage() === null || history.state !== null || location.hash !== '') return;
  const namesOtherWork = /[?&](start|talk|scene|sheet|stack|compare|homework|embed)\b/.test(location.search);
  // The address that the lesson gets in one browser names nothing in another.
  const lesson = lessonInUrl(location.search);
  if (namesOtherWork || (lesson !== null && !lesson.startsWith('own-'))) return;
  history.replaceState(null, '', `${location.href.replace(/#$/, '')}#l=`);
}
