/** The teacher's path: a lecture and a What if are kept as a lesson, which is shared, solved, handed in and graded. */
import { type Browser, until } from './browser.ts';
import { click, ENTER, ready, shows, TERMINAL, type } from './page.ts';

/** The uppermost dialog, or else the page. */
const FRONT = `([...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body)`;

/** The drivers cannot reach downloads, so the page keeps the file that it would save. */
const CATCH_DOWNLOAD = `(HTMLAnchorElement.prototype.click = () => {}, URL.createObjectURL = (file) => {
  file.text().then((text) => { window.downloaded = text; });
  return '';
}, null)`;

/** Waits for an enabled button with this text or label, and clicks it. */
async function press(browser: Browser, name: string): Promise<void> {
  const found = `[...${FRONT}.querySelectorAll('button:enabled')].find((button) =>
    button.checkVisibility() && [button.textContent.trim(), button.ariaLabel].includes(${JSON.stringify(name)}))`;
  await until(name, () => browser.evaluate<boolean>(`(${found}.scrollIntoView({ block: 'nearest' }), true)`));
  await click(browser, found);
}

async function run(browser: Browser, command: string, seconds: number): Promise<void> {
  await shows(browser, TERMINAL, /\$\s*$/);
  await click(browser, TERMINAL);
  await type(browser, `${command}${ENTER}`);
  await browser.evaluate(`swarmscope.time.advance(${seconds}).then(() => null)`);
}

/** Throws at the first step that fails, and calls `passed` after each other one. */
export async function checkClassPath(browser: Browser, address: string, passed: (step: string) => void): Promise<void> {
  await browser.open(`${address}favicon.svg`);
  await browser.evaluate('[sessionStorage.clear(), localStorage.clear()]');
  await browser.open(`${address}?paused`);
  await ready(browser);
  await run(browser, 'docker service scale -d web=8', 20);
  await run(browser, 'docker-machine kill node5', 35);
  await press(browser, 'What if…');
  await shows(browser, FRONT, /the tasks of web would be back about \d+ s sooner/);
  await press(browser, 'Back to the cluster');
  passed('What if answers');

  await press(browser, 'Teach');
  await press(browser, 'Keep as a lesson');
  await press(browser, 'Keep with the ticked text');
  await press(browser, 'Make it an exercise');
  await shows(browser, FRONT, /Your solution meets the goals.*The replay ends as your class did/s);
  await press(browser, 'Close');
  passed('the lecture is kept as a lesson');

  await press(browser, 'Teach');
  await press(browser, 'Share as an assignment');
  const link = await until('the link', () =>
    browser.evaluate<string>(`document.querySelector('[aria-label="Link to this assignment"]').value`),
  );
  await browser.open(`${address}favicon.svg`);
  await browser.open(link);
  await click(browser, `document.querySelector('dialog form input')`);
  await type(browser, `Student 1${ENTER}`);
  await press(browser, 'Start');
  await shows(
    browser,
    `document.querySelector('[data-lesson]')`,
    /^(?!.*Setting up the cluster).*Running web tasks: 8/s,
  );
  await run(browser, 'docker service update -d --replicas 8 web', 20);
  await press(browser, 'Next');
  await shows(browser, `document.querySelector('[data-lesson] h3')`, /node5 loses power/);
  await press(browser, 'Show the assignment');
  await browser.evaluate(CATCH_DOWNLOAD);
  await press(browser, 'Hand in');
  await press(browser, 'Hand in with the ticked text');
  const result = await until('the result file', () => browser.evaluate<string | null>('window.downloaded ?? null'));
  await press(browser, 'Close');
  passed('its exercise is solved and handed in');

  await press(browser, 'Teach');
  await press(browser, 'Grade');
  await shows(browser, FRONT, /Drop the files/);
  await browser.evaluate(`((input, chosen) => {
    chosen.items.add(new File([${JSON.stringify(result)}], 'result.json'));
    input.files = chosen.files;
    return input.dispatchEvent(new Event('change', { bubbles: true }));
  })(${FRONT}.querySelector('input[type=file]'), new DataTransfer())`);
  await shows(browser, `${FRONT}.querySelector('tbody')`, /Student 1.*Replayed/s);
  await press(browser, 'Close');
  passed('the result is graded');
}
