// @module-tag slow
/** Homework earns the points that its recording proves, whatever is reloaded, shown or undone meanwhile. */
import { expect, test } from 'vitest';
import { BareBrowser, block, packed } from './bare-browser.mjs';

const SCALED = '{ service: web, running: 3 }';
const SCALE = 'docker service scale -d web=3';
const QUESTION = `## Guess\n${block(
  'predict',
  'question: Where will a third task run?',
  'answers: [{ say: Beside another, feedback: No. }, { say: On the empty node, right: true, feedback: Yes. }]',
)}`;

const challenge = (check) =>
  `## Scale\n${[
    block('step', 'kind: challenge'),
    block('goals', `- { say: Three tasks run, check: ${check} }`),
    block('hints', '- say: Use docker service scale.'),
    block('solution', `node1: ${SCALE}`),
  ].join('')}`;

const lessonFile = (settings, ...steps) =>
  `---\n${settings}\ncluster: { managers: 1, workers: 2, services: [{ name: web, image: nginx, replicas: 2 }] }\n---\n\n${steps.join('\n')}`;

function linkTo(own, ...others) {
  const blocks = Object.entries(own).map(([id, source]) => `\`\`\`\`lesson id=${id}\n${source}\`\`\`\`\n`);
  const lessons = [...Object.keys(own), ...others].join(', ');
  return `?start=1+0#a=${packed(`---\nassignment: week-1\ntitle: Week 1\nlessons: [${lessons}]\n---\n\n${blocks.join('\n')}`)}`;
}

async function begin(link, browser = new BareBrowser()) {
  const tab = await browser.open(link);
  await tab.enterName('Ada');
  await tab.takeItem();
  return tab;
}

const beginChallenge = (check) => begin(linkTo({ own: lessonFile('title: Own', challenge(check)) }));
const homeworkOf = (tab) => tab.page.useHomework.getState().homework[0];
const handedIn = (tab) => tab.page.itemsToHandIn(homeworkOf(tab));
const percentOf = (tab) => tab.page.homeworkProgress(homeworkOf(tab)).grade.percent;
const answer = (tab, index) => tab.press(({ submitAnswer }) => submitAnswer([index]));

async function solve(tab, command = SCALE, host = 'node1') {
  await tab.run(command, host);
  await tab.advanceUntil(() => tab.canContinue);
}

test('a test has one attempt, and Show me keeps the recording from before it', async () => {
  const tab = await begin(linkTo({ quiz: lessonFile('title: Quiz\npass: 80', QUESTION, challenge(SCALED)) }));
  await answer(tab, 0);
  await tab.next();
  await tab.press(({ showNextHint }) => showNextHint());
  await tab.press(({ showSolution }) => showSolution());
  await tab.advanceUntil(() => tab.canContinue);
  const shown = structuredClone(handedIn(tab).quiz);
  expect(shown.work).toEqual({ 0: { answer: [0] }, 1: { hints: 1, shown: true } });
  expect(Object.keys(shown.recordings[1])).toEqual(['link', 'seal']);

  await tab.next();
  await tab.takeItem();
  await tab.next();
  await solve(tab);
  expect([percentOf(tab), handedIn(tab).quiz]).toEqual([0, shown]);
});

test('a goal that was met before a reload still counts', async () => {
  const tab = await beginChallenge(`{ all: [${SCALED}, { typed: docker node ls }] }`);
  await tab.run('docker node ls');
  await tab.reload();
  await solve(tab);
  expect(percentOf(tab)).toBe(100);
  // Only a claimed pass gets more time when a later release replays it.
  expect(handedIn(tab).own.recordings[0]).toHaveProperty('metAt');
});

test('the output of a read while time is paused is confirmed', async () => {
  const tab = await beginChallenge('{ printed: MANAGER STATUS }');
  await tab.press((page) => page.performMove(page.parseMove('node1: docker node ls')));
  await tab.until(() => tab.canContinue);
  expect(percentOf(tab)).toBe(100);
});

test('a failed goal outlasts a reload, and a restart allows another try', async () => {
  const tab = await beginChallenge(`{ all: [${SCALED}, { available: web, atLeast: 2 }] }`);
  for (const count of [1, 2]) await tab.run(`docker service scale web=${count}`);
  await tab.reload();
  await tab.until(() => tab.lesson.watched.broken[0]);
  await tab.press(({ restartStep }) => restartStep());
  await solve(tab);
  expect(percentOf(tab)).toBe(100);
});

test('an incident records the named causes and the hints, also when it is left in between', async () => {
  const id = 'incident-3-data-port-closed';
  const tab = await begin(linkTo({}, id));
  await tab.press(({ showNextHint }) => showNextHint());
  const [cause] = tab.lesson.lesson.causes;
  for (const guess of ['drained', cause]) await tab.press(({ submitGuess }) => submitGuess(guess));
  await tab.leave();
  await tab.takeItem();
  expect(tab.page.stepOf(tab.lesson).title).toBe('Fix it');
  const { name } = tab.snapshot.machines.find(({ closedPorts }) => closedPorts.length > 0);
  await solve(tab, 'sudo iptables -D INPUT -p udp --dport 4789 -j DROP', name);
  expect(handedIn(tab)[id]).toMatchObject({
    guesses: ['drained', cause],
    work: { 0: { hints: 1 }, 1: { solved: true } },
  });
});

test('going back to before an incident does not fix it', async () => {
  const tab = await begin(linkTo({}, 'incident-8-scaled-to-zero'));
  await tab.press(({ submitGuess }) => submitGuess(tab.lesson.lesson.causes[0]));
  await tab.next();
  const { inputs } = JSON.parse((await tab.during(tab.page.swarmscope.share({ privateValues: true }))).file);
  const { at } = inputs.findLast((input) => JSON.stringify(input).includes('/update'));
  await tab.press(({ swarmscope }) => swarmscope.time.look(at / 1e6 - 0.1));
  await tab.run('docker network create other');
  await tab.advanceUntil(() => tab.page.useChallenge.getState().notice?.is === 'unrecorded');
  expect(tab.canContinue).toBe(false);
});

test('two tabs and two students share a browser, and a changed assignment keeps what still fits', async () => {
  const own = { one: lessonFile('title: One', QUESTION), two: lessonFile('title: Two', QUESTION) };
  const browser = new BareBrowser();
  const first = await begin(linkTo(own), browser);
  const second = await browser.open(linkTo(own));
  await second.takeItem(1);
  for (const tab of [first, second]) await answer(tab, 1);
  expect(percentOf(first)).toBe(100);

  await first.press(({ switchStudent }) => switchStudent('week-1', 'Grace'));
  await second.settle();
  expect([percentOf(first), second.lesson.lesson, await first.myWork()]).toEqual([0, null, []]);
  await first.press(({ switchStudent }) => switchStudent('week-1', 'Ada'));

  await browser.open(
    linkTo({ one: own.one.replace('third', 'further'), two: lessonFile('title: Two', QUESTION, challenge(SCALED)) }),
  );
  expect(first.page.homeworkProgress(homeworkOf(first)).items).toMatchObject([
    { grade: { points: 1 } },
    { state: 'changed' },
  ]);
});
