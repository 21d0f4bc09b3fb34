/** Takes a lesson, a test and an incident as an assignment, and hands it in. */
import { expect } from '@playwright/test';
import type { Result } from '../src/course/grading/result.ts';
import { HomeworkPage } from './support/homework-page.ts';
import { SwarmPage, test } from './support/swarm-page.ts';

const CLUSTER = `cluster:
  managers: 1
  workers: 2
  services:
    - { name: web, image: "nginx:1.26", replicas: 2 }`;

const QUESTION = `## Guess

\`\`\`predict
question: Where will a third task run?
answers:
  - { say: Beside another, feedback: The scheduler spreads. }
  - { say: On the empty node, right: true, feedback: The scheduler spreads. }
\`\`\`
`;

const challenge = (check: string): string => `## Scale

\`\`\`step
kind: challenge
\`\`\`

\`\`\`run
node1: docker service create -d --name cache redis:7
\`\`\`

\`\`\`goals
- { say: Three tasks run, check: ${check} }
\`\`\`

\`\`\`hints
- say: Use docker service scale.
\`\`\`

\`\`\`solution
node1: docker service scale -d web=3
\`\`\`
`;

const SCALED = '{ service: web, running: 3 }';
const SCALE = 'docker service scale -d web=3';
const INCIDENT = 'incident-8-scaled-to-zero';

const lessonFile = (settings: string, ...steps: string[]): string =>
  `---\n${settings}\n${CLUSTER}\n---\n\n${steps.join('\n')}`;
const scaling = lessonFile('title: Scaling', QUESTION, challenge(SCALED));
const quiz = lessonFile('title: Quiz\npass: 80', QUESTION, challenge(SCALED));

function assignmentFile(own: Record<string, string>, ...others: string[]): string {
  const blocks = Object.entries(own).map(([id, source]) => `\`\`\`\`lesson id=${id}\n${source}\`\`\`\`\n`);
  const lessons = [...Object.keys(own), ...others].join(', ');
  return `---\nassignment: week-1\ntitle: Week 1\nlessons: [${lessons}]\n---\n\n${blocks.join('\n')}`;
}

async function open(swarm: SwarmPage, file: string): Promise<HomeworkPage> {
  const homework = new HomeworkPage(swarm);
  await homework.open(file);
  await expect(homework.dialog).toContainText('Week 1');
  return homework;
}

async function begin(swarm: SwarmPage, file: string, title: string): Promise<HomeworkPage> {
  const homework = await open(swarm, file);
  await homework.enterName('Ada Lovelace');
  await homework.take(title);
  return homework;
}

const resultOf = async (homework: HomeworkPage): Promise<Result> => JSON.parse((await homework.handIn()).text);

test('a lesson is graded from a prepared cluster, survives a reload and is handed in @long', async ({ swarm }) => {
  const { page } = swarm;
  const homework = await open(swarm, assignmentFile({ scaling }));
  const { lesson, dialog } = homework;
  await expect(dialog).toContainText(/comes from localhost.*Swarmscope has not checked it/);
  await expect(homework.button('Start')).toBeDisabled();
  await homework.enterName('Ada Lovelace');
  await homework.take('Scaling');
  await expect(lesson.region).toContainText(/comes from localhost.*Swarmscope has not checked it/);
  await lesson.answer([1]);
  await swarm.run('node1', 'docker service create -d --name stray redis:7');
  await homework.next();
  await expect(lesson.region).toContainText('A graded exercise starts from a prepared cluster.');
  const services = async (): Promise<string[]> => (await swarm.snapshot()).services.map(({ name }) => name).sort();
  expect(await services()).toEqual(['cache', 'web']);
  await expect(swarm.timeBar.getByRole('button', { name: /^Pause/ })).toBeVisible();

  await swarm.run('node1', 'docker service rm cache');
  await lesson.button('Restart the step').click();
  await expect.poll(services).toEqual(['cache', 'web']);
  await lesson.button('Hint').dblclick();
  await lesson.button('Back').click();
  await swarm.run('node1', 'docker service create -d --name mine redis:7');
  await page.reload();
  await expect(lesson.step).toHaveText('Guess');
  await lesson.next.click();
  await expect(lesson.step).toHaveText('Scale');
  await expect(lesson.region).toContainText('Use docker service scale.');
  expect(await services()).toEqual(['cache', 'mine', 'web']);
  await homework.solve('node1', SCALE);
  await expect(lesson.region).toContainText('This exercise has earned 2.5 of 3 points.');
  await homework.finish();

  await expect(homework.item('Scaling')).toContainText('Finished · Points: 3.5 of 4');
  await homework.name.fill('Ada King');
  await expect(homework.button('Hand in')).toBeDisabled();
  await expect(dialog).toContainText('Confirm or undo the changed name before you hand in.');
  await homework.name.fill('Ada Lovelace');
  const { name, text } = await homework.handIn();
  expect(name).toBe('week-1-ada-lovelace.result.json');
  await expect(dialog).toContainText(`Send the file ${name} from your downloads to your teacher.`);
  expect(JSON.parse(text)).toMatchObject({
    name: 'Ada Lovelace',
    percent: 87,
    items: {
      scaling: {
        work: { 0: { answer: [1] }, 1: { hints: 1, solved: true } },
        recordings: { 1: { metAt: expect.any(Number) } },
      },
    },
  });
  expect(await page.evaluate(() => localStorage.getItem('swarmscope.lessons'))).toBeNull();
});

test('a test has one attempt, and Show me keeps the recording from before it @long', async ({ swarm }) => {
  const homework = await begin(swarm, assignmentFile({ quiz }), 'Quiz');
  const { lesson } = homework;
  await lesson.answer([0]);
  await homework.next();
  await homework.show();
  const unfinished = (await resultOf(homework)).items.quiz!;
  expect(Object.keys(unfinished.recordings[1]!)).toEqual(['link', 'seal']);
  await homework.take('Quiz');
  for (const name of ['Hint', 'Show me', 'Give up the points']) await lesson.button(name).click();
  await expect(lesson.region).toContainText('This exercise has earned 0 of 3 points.');
  await homework.show();
  const shown = (await resultOf(homework)).items.quiz!;
  await homework.take('Quiz');
  await lesson.advanceUntilDone();
  await lesson.button('Finish').click();
  await expect(lesson.step).toHaveText('Test finished');
  await expect(lesson.button('Retry')).toHaveCount(0);
  await lesson.button('Back to the assignment').click();

  await homework.take('Quiz');
  await expect(lesson.next).toBeEnabled();
  await homework.next();
  await homework.solve('node1', SCALE);
  await homework.finish();
  const { percent, items } = await resultOf(homework);
  expect([percent, items.quiz]).toEqual([0, shown]);
  expect(shown.work).toEqual({ 0: { answer: [0] }, 1: { hints: 1, shown: true } });
});

test('an incident records the named causes and the hints, and has the points of the assignment @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  const homework = await begin(swarm, assignmentFile({}, 'incident-3-data-port-closed'), 'Troubleshooting 3');
  const { lesson } = homework;
  const guess = async (cause: string): Promise<void> => {
    await page.getByRole('radio', { name: cause }).check();
    await lesson.button('Check').click();
  };
  await expect(lesson.region).toContainText('A graded exercise starts from a prepared cluster.');
  await expect(lesson.region).not.toContainText('Your first fix earns');
  expect(await page.locator('body').ariaSnapshot()).not.toContain('4789');
  await lesson.button('Hint').click();
  await lesson.button('Name the cause').click();
  await guess('Nodes are drained');
  await guess('A firewall blocks overlay traffic');
  await expect(lesson.step).toHaveText('Fix it');
  await lesson.button('Leave the lesson').click();

  await homework.openFromLearn('Week 1');
  await homework.take('Troubleshooting 3');
  await expect(lesson.step).toHaveText('Fix it');
  await expect(page.locator('#stage')).toContainText('4789');
  const node = (await swarm.snapshot()).machines.find(({ closedPorts }) => closedPorts.length > 0)!.name;
  await homework.solve(node, 'sudo iptables -D INPUT -p udp --dport 4789 -j DROP');
  await homework.next();
  await lesson.button('Finish').click();
  await expect(lesson.region).toContainText('Points: 2.5 of 4');
  await expect(lesson.region).toContainText('Wrong guesses: 1. Hints: 1.');
  await expect(lesson.region).toContainText('The fix removed the cause');
  await lesson.button('Back to the assignment').click();
  expect((await resultOf(homework)).items['incident-3-data-port-closed']).toMatchObject({
    guesses: [expect.stringContaining('drain'), expect.any(String)],
    work: { 0: { hints: 1 }, 1: { solved: true } },
  });
});

test('going back to before an incident does not fix it @long', async ({ swarm }) => {
  const homework = await begin(swarm, assignmentFile({}, INCIDENT), 'Troubleshooting 8');
  const { lesson } = homework;
  await lesson.button('Name the cause').click();
  await swarm.page.getByRole('radio', { name: 'A service is scaled to zero' }).check();
  await lesson.button('Check').click();
  await expect(lesson.step).toHaveText('Fix it');
  const { inputs } = JSON.parse((await swarm.page.evaluate(() => window.swarmscope.share())).file);
  const { at } = inputs.findLast((input: object) => JSON.stringify(input).includes('/update'));
  await swarm.page.evaluate((seconds) => window.swarmscope.time.look(seconds), at / 1e6 - 0.1);
  await swarm.run('node1', 'docker network create other');
  await lesson.advanceUntil(() => lesson.region.getByText('you went back to a time before the exercise').isVisible());
  await expect(lesson.next).toBeDisabled();
  await lesson.button('Restart the exercise').click();
  await expect(lesson.region).toContainText('The cluster was restored to the start of this step.');
  await expect(lesson.goals).toContainText('not done yet');
});

test('a failed goal outlasts a reload, and the replay finds one that an older autosave lacks @long', async ({
  swarm,
}) => {
  const careful = lessonFile('title: Careful', challenge(`{ all: [${SCALED}, { available: web, atLeast: 2 }] }`));
  const homework = await begin(swarm, assignmentFile({ careful }), 'Careful');
  const { lesson } = homework;
  for (const count of [1, 2]) {
    await swarm.run('node1', `docker service scale web=${count}`);
    await swarm.advance(15);
  }
  await swarm.run('node1', 'docker service ls');
  await swarm.page.reload();
  await expect(lesson.goals).toContainText('This goal can no longer be met.');
  await swarm.page.goto('./favicon.svg');
  await swarm.page.evaluate(
    () =>
      new Promise((resolve) => {
        const request = indexedDB.open('swarmscope');
        request.onsuccess = () => {
          const heads = request.result.transaction('heads', 'readwrite').objectStore('heads');
          const all = heads.getAll();
          all.onsuccess = () => {
            for (const head of all.result)
              heads.put({ ...head, view: { ...head.view, record: null, histories: null } });
          };
          heads.transaction.oncomplete = () => resolve(null);
        };
      }),
  );
  await swarm.openRunning('./');
  await expect(lesson.step).toHaveText('Scale');
  await swarm.run('node1', SCALE);
  await lesson.advanceUntil(() => lesson.region.getByText('This does not count yet').isVisible());
  await expect(lesson.next).toBeDisabled();
  await lesson.button('Restart the exercise').click();
  await expect(lesson.region).toContainText('The cluster was restored to the start of this step.');
  await homework.solve('node1', SCALE);
});

test('a goal that was met before a reload still counts @long', async ({ swarm }) => {
  const looking = lessonFile('title: Looking', challenge(`{ all: [${SCALED}, { typed: docker node ls }] }`));
  const homework = await begin(swarm, assignmentFile({ looking }), 'Looking');
  await swarm.run('node1', 'docker node ls');
  await swarm.page.reload();
  await expect(homework.lesson.step).toHaveText('Scale');
  await homework.solve('node1', SCALE);
  await homework.finish();
  await expect(homework.dialog).toContainText('Points: 3 of 3');
  // Only a claimed pass gets more time when a later release replays it.
  expect((await resultOf(homework)).items.looking.recordings[0]).toHaveProperty('metAt');
});

test('commands that are typed while time runs are confirmed, with their output @long', async ({ swarm }) => {
  const typing = lessonFile('title: Typing', challenge(`{ all: [{ held: ${SCALED}, seconds: 2 }, { printed: 3/3 }] }`));
  const homework = await begin(swarm, assignmentFile({ typing }), 'Typing');
  const terminal = await swarm.openTerminal('node1');
  await terminal.input.pressSequentially('docker service scale web=3 && docker service ls\n');
  await homework.lesson.advanceUntilDone();
  await homework.finish();
  await expect(homework.dialog).toContainText('Points: 3 of 3');
});

test('the output of a read while time is paused is confirmed @long', async ({ swarm }) => {
  const looking = lessonFile('title: Looking', challenge('{ printed: MANAGER STATUS }'));
  const homework = await begin(swarm, assignmentFile({ looking }), 'Looking');
  const terminal = await swarm.openTerminal('node1');
  await swarm.timeBar.getByRole('button', { name: 'Pause' }).click();
  await terminal.enter('docker node ls');
  await expect(homework.lesson.next).toBeEnabled();
  await homework.finish();
  await expect(homework.dialog).toContainText('Points: 3 of 3');
});

test('two tabs and two students share a browser, and a changed assignment keeps what still fits @long', async ({
  swarm,
}) => {
  const own = { one: lessonFile('title: One', QUESTION), two: lessonFile('title: Two', QUESTION) };
  const first = await begin(swarm, assignmentFile(own), 'One');
  const tab = new SwarmPage(await swarm.page.context().newPage());
  const second = await open(tab, assignmentFile(own));
  await expect(second.name).toHaveValue('Ada Lovelace');
  await second.take('Two');
  await first.lesson.answer([1]);
  await second.lesson.answer([1]);
  await first.finish();
  await expect(first.dialog).toContainText('Points: 2 of 2 (100%)');

  await first.name.fill('Grace Hopper');
  await expect(first.dialog.getByRole('alert')).toContainText('The work below belongs to Ada Lovelace.');
  await first.button('Another student').click();
  await expect(second.lesson.region).toBeHidden();
  await first.enterName('Grace Hopper');
  await expect(first.dialog).toContainText('Points: 0 of 2 (0%)');
  await first.button('Continue as Ada Lovelace').click();

  await open(tab, assignmentFile({ one: own.one.replace('third', 'further'), two: scaling }));
  await expect(first.item('One')).toContainText('Finished · Points: 1 of 1');
  await expect(first.item('Scaling')).toContainText('Changed since you took it, so it begins anew · Points: 0 of 4');
  expect(tab.errors).toEqual([]);
});

test('a full storage is reported, and the work can still be handed in @long', async ({ swarm }) => {
  const homework = await begin(swarm, assignmentFile({ scaling }), 'Scaling');
  await swarm.page.evaluate(() => {
    for (let size = 2 ** 22; size >= 1; size /= 2) {
      try {
        localStorage.setItem('filler', (localStorage.getItem('filler') ?? '') + 'x'.repeat(size));
      } catch {
        // The next piece is smaller.
      }
    }
  });
  await homework.lesson.answer([1]);
  await expect(homework.lesson.region.getByRole('alert')).toContainText('Your latest work is not saved');
  await homework.show();
  expect((await resultOf(homework)).percent).toBe(25);
  await homework.take('Scaling');
  await swarm.page.evaluate(() => localStorage.removeItem('filler'));
  await homework.next();
  await expect(homework.lesson.region.getByRole('alert')).toHaveCount(0);
});

test('a node that is off can be started in a challenge that offers no faults @long', async ({ swarm }) => {
  const { page } = swarm;
  const homework = await begin(swarm, assignmentFile({ scaling }), 'Scaling');
  await homework.lesson.answer([1]);
  await homework.next();
  const kill = page.getByRole('button', { name: 'Kill node3', exact: true });
  await expect(kill).toBeHidden();
  for (const [view, node] of [
    ['Overview', 'node3'],
    ['Raft', 'node1'],
  ] as const) {
    await swarm.view(view).click();
    await swarm.run('node2', `docker-machine kill ${node}`);
    await swarm.stage.getByRole('button', { name: `Start ${node}`, exact: true }).click();
    await expect.poll(async () => (await swarm.machine(node)).power).toBe(true);
  }
  await swarm.view('Overview').click();
  await expect(swarm.card('node3')).toBeVisible();
  await expect(kill).toBeHidden();
  // A restarted manager leads for a moment before its daemon takes commands.
  await homework.lesson.advanceUntil(async () => (await swarm.run('node1', 'docker node ls -q')).exit === 0);
  await homework.solve('node1', SCALE);
  await expect(homework.lesson.region).toContainText('This exercise has earned 3 of 3 points.');
});

test('Hand in shows the private values that the points need, ticked @long', async ({ swarm }) => {
  const own = lessonFile('title: Scaling', challenge('{ service: app, running: 1 }'));
  const { lesson } = await begin(swarm, assignmentFile({ own }), 'Scaling');
  await swarm.timeBar.getByRole('button', { name: /^Pause/ }).click();
  const script = 'echo $MODE | grep -q ^V && sleep 9999';
  await swarm.run('node1', `docker service create -d --name app -e MODE=Vq7needed alpine sh -c '${script}'`);
  await swarm.advance(20);
  await lesson.button('Finish').click();
  await lesson.button('Back to the assignment').click();
  const handIn = swarm.page.getByRole('button', { name: 'Hand in' });
  await handIn.click();
  await expect(swarm.page.getByRole('checkbox', { name: 'Variable MODE' })).toBeChecked();
  await Promise.all([swarm.page.waitForEvent('download'), handIn.click()]);
});
