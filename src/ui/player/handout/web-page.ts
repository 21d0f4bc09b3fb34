/** Makes a web page of a lesson: the single file of Swarmscope, with the lesson in it. */
import { t } from '@lingui/core/macro';
import { copyOfSingleFile, LESSON_MARK, lessonMarkIn } from '../../state/saved-page.ts';

/** The build puts it beside the page of each language. */
const SINGLE_FILE = './swarmscope.html';

/** Rejects with a message for the teacher. */
export async function webPageOf(title: string, file: string): Promise<Blob> {
  const page = copyOfSingleFile() ?? (await fetchSingleFile());
  lessonMarkIn(page)?.remove();
  // At the end of the head it cannot push the charset out of the first 1,024 bytes.
  page.head.append(Object.assign(page.createElement('meta'), { name: LESSON_MARK, content: file }));
  page.title = title;
  // The licences are a comment after the root element.
  const comments = [...page.childNodes].flatMap((node) => (node instanceof Comment ? `<!--${node.data}-->\n` : []));
  return new Blob(['<!doctype html>\n', page.documentElement.outerHTML, ...comments], { type: 'text/html' });
}

async function fetchSingleFile(): Promise<Document> {
  const failure = t`The file ${SINGLE_FILE} could not be loaded. Check the connection, and that the site has this file.`;
  try {
    const response = await fetch(SINGLE_FILE, { cache: 'no-cache' });
    const page = new DOMParser().parseFromString(await response.text(), 'text/html');
    // Some hosts answer every unknown address with the ordinary page, which has no passages of its own.
    if (!response.ok || !page.getElementById('passages')) throw new Error(`HTTP ${response.status}`);
    return page;
  } catch (cause) {
    throw new Error(failure, { cause });
  }
}
