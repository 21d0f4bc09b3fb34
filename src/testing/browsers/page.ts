/** Reads and operates the page. An element is given as the expression that finds it. */
import { type Browser, until } from './browser.ts';

export const ENTER = '\uE007';

export const button = (name: string): string =>
  `[...document.querySelectorAll('button')].find((button) => button.textContent.trim() === ${JSON.stringify(name)})`;

export const TERMINAL = `[...document.querySelectorAll('.xterm')].find((terminal) => terminal.checkVisibility({ visibilityProperty: true }))`;

export const shows = (browser: Browser, element: string, text: RegExp): Promise<boolean> =>
  until(String(text), async () =>
    text.test((await browser.evaluate<string>(`${element}.innerText`)).replaceAll('\u00a0', ' ')),
  );

export const ready = (browser: Browser): Promise<boolean> =>
  until('the first picture', () => browser.evaluate<boolean>('swarmscope.ready.then(() => true)'));

export async function click(browser: Browser, element: string): Promise<void> {
  const box = await until(element, () =>
    browser.evaluate<{ x: number; y: number; width: number; height: number } | null>(
      `${element}?.getBoundingClientRect().toJSON()`,
    ),
  );
  const actions = [
    { type: 'pointerMove', x: Math.round(box.x + box.width / 2), y: Math.round(box.y + box.height / 2) },
    { type: 'pointerDown', button: 0 },
    { type: 'pointerUp', button: 0 },
  ];
  await browser.perform({ type: 'pointer', id: 'mouse', parameters: { pointerType: 'mouse' }, actions });
}

export function type(browser: Browser, text: string): Promise<void> {
  const actions = [...text].flatMap((value) => [
    { type: 'keyDown', value },
    { type: 'keyUp', value },
  ]);
  return browser.perform({ type: 'key', id: 'keyboard', actions });
}
