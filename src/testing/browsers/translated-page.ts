/** The page under Firefox's translator: the main job, a typed command, the views and a lesson. */
import { deepStrictEqual, doesNotMatch, match, ok } from 'node:assert';
import { type Browser, until } from './browser.ts';
import { translateLate, translatePage } from './firefox-translator.ts';
import { button, click, ENTER, ready, shows, TERMINAL, type } from './page.ts';
import { staleTextOf } from './stale-text.ts';

const first = (selector: string): string => `document.querySelector(${JSON.stringify(selector)})`;

const CAPTION = first('[data-caption] [role=status]');
const LESSON = first('section[data-lesson]');
const VIEWS = `document.querySelectorAll('[role=tab][aria-controls=stage]')`;

/** Throws at the first step that fails, and calls `passed` after each other one. */
export async function checkTranslatedPage(
  browser: Browser,
  address: string,
  passed: (step: string) => void,
): Promise<void> {
  const advance = (seconds: number): Promise<void> => browser.evaluate(`swarmscope.time.advance(${seconds})`);
  const open = async (search: string, text: RegExp): Promise<void> => {
    await browser.open(`${address}favicon.svg`);
    await browser.evaluate('[sessionStorage.clear(), localStorage.clear()]');
    await browser.open(address + search);
    await ready(browser);
    await shows(browser, 'document.body', text);
  };

  await open('?paused', /docker@node1/);
  await translatePage(browser);
  const captions = new Set([await translation(browser, CAPTION)]);
  await click(browser, button('KILL THE LEADER'));
  await shows(browser, 'document.body', /Powered off/);
  for (let step = 0; step < 18; step++) {
    await advance(4);
    captions.add(await translation(browser, CAPTION));
  }
  ok(captions.size > 4, `Too few captions: ${[...captions].join('\n')}`);
  match(await translation(browser, CAPTION), /RUN NORMALLY WITHOUT NODE1/);
  passed('translated, every caption up to the recap is current');

  await click(browser, TERMINAL);
  await type(browser, `docker node ls${ENTER}`);
  await shows(browser, TERMINAL, /node1 +Down +Active +Unreachable/);
  passed('translated, a typed command runs and its output stays as it is');

  const views = await browser.evaluate<number>(`${VIEWS}.length`);
  ok(views > 1);
  for (let index = views - 1; index >= 0; index--) {
    await click(browser, `${VIEWS}[${index}]`);
    await until('the view', () =>
      browser.evaluate<boolean>(`${VIEWS}[${index}].ariaSelected === 'true' && !${first('#stage [aria-busy=true]')}`),
    );
    await advance(1);
    await translation(browser, CAPTION);
  }
  passed('translated, every view opens');

  await open('?paused', /what happens when it fails/);
  await translateLate(browser, /what happens when it fails/, async () => {
    await click(browser, button('KILL THE LEADER'));
    await shows(browser, CAPTION, /^(?!.*what happens when it fails)/s);
  });
  await translation(browser, CAPTION);
  passed('a late translation does not bring back an old caption');

  await open('?lesson=ten-minutes', /Step 1 of/);
  await translatePage(browser);
  await translation(browser, LESSON);
  await click(browser, button('NEXT'));
  await shows(browser, LESSON, /STEP 2 OF/);
  await translation(browser, LESSON);
  await click(browser, button('NEXT'));
  await shows(browser, LESSON, /STEP 3 OF/);
  for (const control of ['[data-answer]', '[data-move]']) {
    await translation(browser, LESSON);
    await click(browser, `${LESSON}.querySelector('${control}')`);
  }
  await until('the goal', async () => {
    await advance(2);
    return browser.evaluate<boolean>(`!${button('NEXT')}.matches(':disabled, [aria-disabled=true]')`);
  });
  await translation(browser, LESSON);
  await click(browser, button('NEXT'));
  await shows(browser, LESSON, /STEP 4 OF/);
  await translation(browser, LESSON);
  passed('translated, a lesson takes an answer and a move');
}

/** Waits until the element is translated, and returns its prose. Throws if that is not current, or a panel has stopped. */
async function translation(browser: Browser, element: string): Promise<string> {
  const { prose, stale, failure } = await until(`the translation of ${element}`, async () => {
    const state = await browser.evaluate<{ prose: string; stale: unknown; failure: string | null }>(`(() => {
      const failure = document.body.innerText.match(/has stopped because of a bug.{0,150}/is)?.[0] ?? null;
      if (failure) return { prose: '', stale: null, failure };
      return { prose: (${proseOf})(${element}), stale: (${staleTextOf})(${element}), failure };
    })()`);
    doesNotMatch(state.prose, /[a-z]/);
    return state;
  });
  deepStrictEqual({ failure, stale }, { failure: null, stale: null });
  return prose;
}

/** Runs in the page. Firefox translates only what is displayed. */
function proseOf(node: Node): string {
  if (node instanceof Text) return node.data;
  const isProse = node instanceof HTMLElement && node.translate && node.checkVisibility();
  return isProse ? [...node.childNodes].map(proseOf).join('') : '';
}
