/** Every kind of address opens what it names, after every kind of activity, in a profile that has been used. */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { HomeworkPage } from './support/homework-page.ts';
import { test } from './support/swarm-page.ts';
import { packedAssignment, type StudentTab, TEACHER, UsedProfile } from './support/used-profile.ts';

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });

type Step = (tab: StudentTab) => Promise<unknown>;

const sample = (path: string): string => readFileSync(`src/testing/testdata/${path}`, 'utf8').trim();
const work: Step = (tab) => tab.create('work');
const enterName: Step = (tab) => new HomeworkPage(tab.swarm).enterName('Student');

const ACTIVITIES: Record<string, [address: string, ...steps: Step[]]> = {
  'free play': ['?start=1+2', work],
  'a lesson': ['?lesson=leader-dies', work],
  'a list of homework': [`?lesson=${TEACHER}one.md`, enterName],
  homework: [packedAssignment('one'), enterName, (tab) => new HomeworkPage(tab.swarm).take('The leader dies'), work],
  'a sheet': [`?sheet=${TEACHER}lab.md`, work],
  'a talk': ['?scene=leader-dies'],
};

const titled =
  (title: RegExp): Step =>
  ({ page }) =>
    expect(page).toHaveTitle(title);
const hasService =
  (name: RegExp): Step =>
  (tab) =>
    expect.poll(async () => (await tab.services()).join()).toMatch(name);

/** Each has the kind of its activity, a check of what it shows, and the activity whose work it has to bring back. */
const ADDRESSES: [address: string, kind: string, shows: Step, resumes?: string][] = [
  ['?start=drupal', 'free', hasService(/drupal/)],
  [`?stack=${TEACHER}stack.yml`, 'free', hasService(/kiosk/)],
  [sample('saved-v1/3-voting-app.link.txt'), 'free', hasService(/vote/)],
  ['?lesson=leader-dies', 'lesson', titled(/The leader dies/), 'a lesson'],
  ['?lesson=leader-dies&step=2', 'lesson', (tab) => expect(tab.lesson.region).toContainText('Step 2 of')],
  [`?lesson=${TEACHER}own.md`, 'lesson', titled(/Own lesson/)],
  [`?lesson=${TEACHER}two.md`, 'free', titled(/Homework two/), 'free play'],
  [packedAssignment('three'), 'free', titled(/Homework three/), 'free play'],
  ['?homework=earlier', 'free', titled(/Homework earlier/), 'free play'],
  [`?lesson=${TEACHER}other.md`, 'sheet', titled(/Lab B/)],
  [`?sheet=${TEACHER}lab.md`, 'sheet', titled(/Lab A/), 'a sheet'],
  [sample('saved-f9d5e415/1-sheet.link.txt'), 'sheet', titled(/a kiosk/)],
  ['?talk=class-45', 'talk', titled(/Swarm in 45/)],
  ['?scene=leader-dies', 'talk', titled(/The leader fails/)],
  [
    '?compare=managers',
    'free',
    ({ page }) => expect(page.getByRole('dialog')).toContainText('number of managers'),
    'free play',
  ],
];

const FILES = {
  'stack.yml': 'services:\n  kiosk:\n    image: nginx:1.27\n',
  'own.md': '---\nswarmscopeLesson: 2\ntitle: Own lesson\nstart: 1+2\n---\n\n## Look\n\nRead this.\n',
};

for (const [activity, [first, ...steps]] of Object.entries(ACTIVITIES))
  test(`every address opens what it names after ${activity} @long`, async ({ context, browser }) => {
    test.setTimeout(600_000);
    const profile = new UsedProfile(context);
    const earlier = await profile.open(`./${packedAssignment('earlier')}`);
    await enterName(earlier);
    await earlier.create('earlier');
    await earlier.close();
    const last = await profile.open(`./${first}`);
    for (const step of steps) await step(last);
    const left = activity === 'a talk' ? ['earlier'] : await last.configs();
    await last.close();
    const storageState = await context.storageState({ indexedDB: true });
    expect(await (await profile.open()).configs(), 'the plain address').toEqual(left);

    for (const [address, kind, shows, resumes] of ADDRESSES)
      await test.step(address.slice(0, 50), async () => {
        const copy = await browser.newContext({ storageState });
        const returning = new UsedProfile(copy);
        Object.assign(returning.files, FILES);
        const tab = await returning.open(`./${address}`);
        await shows(tab);
        expect((await tab.configs()).includes('work')).toBe(resumes === activity);
        expect([(await tab.describe()).kind, tab.swarm.errors]).toEqual([kind, []]);
        await copy.close();
      });
  });
