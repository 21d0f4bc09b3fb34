// @module-tag slow
/** A lesson keeps to its own cluster, follows Undo, Back and Reload, and can always go on. */
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { BareBrowser, block, packed } from './bare-browser.mjs';

const open = (address) => new BareBrowser().open(address);
const powerOff = (tab, host) => tab.press(({ swarmscope }) => swarmscope.fault('power-off', host));
const undo = (tab, direction = 'undo') => tab.press(({ undoOrRedo }) => undoOrRedo(direction));
const obstacles = (tab) => tab.page.useObstacle.getState();

async function openOwn(cluster, step) {
  const tab = await open('?start=1+0');
  await tab.takeLesson(`---\ntitle: Own\ncluster: ${cluster}\n---\n\n## Try\n\nTry it.\n${step}`);
  return tab;
}

const WEB = '{ managers: 1, workers: 2, services: [{ name: web, image: nginx, replicas: 1 }] }';
const SCALING =
  block('goals', '- { say: Two run, check: { service: web, running: 2 } }') +
  block('solution', 'node1: docker service scale -d web=2');

test('a lesson is an entry of the history, and leaving it returns to your cluster', async () => {
  const tab = await open('?start=1+0');
  await tab.mark('mine');
  await tab.press(({ continueLesson }) => continueLesson('leader-dies'));
  await tab.next();
  expect(tab.location.search).toBe('?lesson=leader-dies&step=2');
  await tab.goBy(-1);
  expect([tab.lesson.lesson, await tab.marks()]).toEqual([null, ['mine']]);
  await tab.goBy(1);
  expect(tab.lesson.stepIndex).toBe(1);
  await tab.leave();
  await tab.reload();
  expect([tab.lesson.lesson, await tab.marks()]).toEqual([null, ['mine']]);
  await tab.press(({ continueLesson }) => continueLesson('leader-dies'));
  expect(tab.lesson.stepIndex).toBe(1);
});

test('a step is a place: linked, shown again by Back, and worth nothing if skipped', async () => {
  const tab = await open('?lesson=leader-dies&step=4');
  expect(tab.poweredOff).toEqual(['node1']);
  await tab.press(({ enterStep }) => enterStep(1));
  await tab.until(() => tab.poweredOff.length === 0);
  // An experiment in an earlier step stays there.
  await powerOff(tab, 'node5');
  await tab.press(({ goToStep }) => goToStep(3));
  await tab.until(() => tab.poweredOff.join() === 'node1');

  // A jump builds another cluster, and Back returns to this one.
  await powerOff(tab, 'node4');
  await tab.press(({ goToStep }) => goToStep(7));
  await tab.goBy(-1);
  expect([tab.lesson.stepIndex, tab.poweredOff]).toEqual([3, ['node1', 'node4']]);
  await tab.goBy(1);
  await tab.next();
  expect(tab.lesson.progress).toMatchObject({ done: [], steps: { 'leader-dies': 0 } });
});

test('a goal that was reached outlasts a reload, and follows Undo and Redo', async () => {
  const tab = await openOwn(WEB, SCALING);
  await tab.run('docker service scale -d web=2');
  await tab.advanceUntil(() => tab.canContinue);
  await tab.reload();
  await tab.advanceUntil(() => tab.canContinue);
  await undo(tab);
  await tab.until(() => !tab.canContinue);
  await undo(tab, 'redo');
  await tab.advanceUntil(() => tab.canContinue);
  expect(tab.snapshot.services).toMatchObject([{ running: 2 }]);
});

test('a removed service is noticed, also after a reload, and Show me restores the cluster first', async () => {
  const tab = await openOwn(WEB, SCALING);
  await tab.run('echo mine > note.txt; docker service rm web');
  await tab.advanceUntil(() => obstacles(tab).obstacle);
  await tab.reload();
  await tab.advanceUntil(() => obstacles(tab).obstacle);
  expect(obstacles(tab).obstacle.symptoms.join()).toContain('web was removed');

  await tab.press(({ showSolution }) => showSolution());
  await tab.advanceUntil(() => tab.canContinue);
  expect(obstacles(tab).restored).toBe('solution');
  expect(await tab.run('cat note.txt')).toBe('mine');
});

test('Show me runs the solution once, until the step is restarted', async () => {
  const tab = await openOwn(WEB, SCALING);
  await tab.press(({ showSolution }) => showSolution());
  expect(tab.page.visitOf(tab.lesson).hasRunSolution).toBe(true);
  await tab.press(({ restartStep }) => restartStep());
  expect([tab.page.visitOf(tab.lesson).hasRunSolution, tab.snapshot.services[0].desired]).toEqual([false, 1]);
});

test('a goal sees the state between two actions of Show me', async () => {
  const tab = await openOwn(
    WEB,
    block(
      'goals',
      '- { say: First, check: { ever: { all: [{ machine: node2, power: true }, { service: web, desired: 2 }] } } }',
      '- { say: Then, check: { machine: node2, power: false } }',
    ) + block('solution', 'node1: docker service scale -d web=2', '!power-off node2'),
  );
  await tab.press(({ showSolution }) => showSolution());
  await tab.advanceUntil(() => tab.canContinue);
  expect(tab.lesson.watched.goals).toEqual([true, true]);
});

test('a goal that is tried on a copy says what it saw, and leaves the cluster alone', async () => {
  const check = '{ after: ["!power-off {{host:web}}", "wait 40"], then: { request: "http://node1/" } }';
  const tab = await openOwn('{ managers: 1, workers: 2 }', block('goals', `- { say: It survives, check: ${check} }`));
  await tab.run('docker service create --name web -p 80:80 --constraint node.hostname==node2 nginx');
  await tab.advanceUntil(() => tab.lesson.watched.seen?.[0].includes('Tried on a copy: Power off node2'));
  expect([tab.canContinue, tab.poweredOff]).toEqual([false, []]);
  await tab.run('docker service update --constraint-rm node.hostname==node2 --constraint-add node.role==worker web');
  await tab.advanceUntil(() => tab.canContinue);
});

test('text that is echoed does not count as output, and a command ends with its host', async () => {
  const tab = await openOwn(WEB, block('goals', '- { say: List the nodes, check: { printed: MANAGER STATUS } }'));
  const perform = (move) => tab.page.performMove(tab.page.parseMove(move));
  await tab.press(() => perform('node1: echo MANAGER STA$(echo T)US'));
  await tab.advanceUntil(() => tab.lesson.watched.seen?.[0].includes('does not count'));
  expect(tab.canContinue).toBe(false);
  await tab.press(() => perform('node1: docker node list'));
  await tab.advanceUntil(() => tab.canContinue);

  const sleeping = perform('node2: sleep 1000');
  await tab.until(() => new Map(tab.page.terminalHistories()).get('node2')?.includes('sleep 1000'));
  await powerOff(tab, 'node2');
  expect(await tab.during(sleeping)).toBe('power-off');
});

test("a puzzle's count follows Undo and a reload, and Show me starts over", async () => {
  const tab = await open('?lesson=puzzle-elect');
  for (const host of ['node2', 'node3'])
    await tab.press((page) => page.performMove(page.parseMove(`!raft-timeout ${host}`)));
  await tab.until(() => tab.lesson.watched.moves === 2);
  await undo(tab);
  await tab.reload();
  await tab.until(() => tab.lesson.watched.moves === 1);
  await tab.press(({ showSolution }) => showSolution());
  await tab.until(() => tab.canContinue);
  expect(tab.page.visitOf(tab.lesson).solvedIn).toBe(3);
});

test('a lecture of 2.0.0 plays as a recording, which Undo and a command leave', async () => {
  const link = readFileSync('src/testing/testdata/saved-lectures/quorum.lesson-link.txt', 'utf8').trim();
  const tab = await open(`#l=${link.split('#l=')[1]}`);
  const title = () => tab.page.stepOf(tab.lesson).title;
  while (title() !== 'The service web') await tab.next();
  await tab.press(({ playChapter }) => playChapter());
  expect([tab.services, tab.page.hasLeftRecording()]).toEqual([['web'], false]);
  await undo(tab);
  expect(tab.page.hasLeftRecording()).toBe(true);

  while (title() !== 'A container is stopped') await tab.next();
  expect(obstacles(tab).restored).toBe('recording');
  await tab.run('docker service rm web');
  expect(tab.page.hasLeftRecording()).toBe(true);
  await tab.reload();
  while (title() !== 'node3 loses power') await tab.next();
  expect([tab.snapshot.quorum.leader, tab.services]).toEqual(['node2', ['web']]);
});

test("cancelling the replay of a lesson's cluster keeps the user's cluster", async () => {
  const tab = await open('?start=1+0');
  await tab.mark('mine');
  const { file } = await tab.during(tab.page.swarmscope.share({ privateValues: true }));
  const moment = `1.${packed(JSON.stringify({ ...JSON.parse(file), at: 6 * 24 * 3600 * 1e6, executed: 1e12 }))}`;
  const steps = [{ title: 'First step', text: ['Read me.'] }];
  // A replay reports its progress by the wall clock, which therefore has to move.
  let now = performance.now();
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => ++now);
  const stop = tab.page.useOpening.subscribe(({ opening }) => {
    if (opening?.from !== 'session') return;
    stop();
    tab.page.send({ type: 'open-stop' });
  });
  await tab.takeLesson(JSON.stringify({ swarmscopeLesson: 1, title: 'Endless', moment, steps }));
  clock.mockRestore();
  expect([tab.lesson.lesson, await tab.marks()]).toEqual([null, ['mine']]);
});

test('a lesson whose cluster is damaged can still be read', async () => {
  const tab = await open('?start=1+0');
  const steps = [{ title: 'First step', text: ['Read me.'] }];
  await tab.takeLesson(JSON.stringify({ swarmscopeLesson: 1, title: 'Damaged', moment: '2.AAAA', steps }));
  expect([tab.opening.sessionFailure === '', tab.lesson.lesson.title]).toEqual([false, 'Damaged']);
});

test('an unattended tab pauses after 30 minutes', async () => {
  const browser = new BareBrowser();
  const tab = browser.openRunning('?start=1+0');
  await tab.until(() => tab.snapshot && !tab.page.isBuilding());
  for (let minute = 0; minute < 29; minute++) await browser.frame(60_000);
  expect(tab.opening.wasUnattended).toBe(false);
  await browser.frame(61_000);
  expect(tab.opening.wasUnattended).toBe(true);
  await tab.until(() => !tab.page.useCluster.getState().time.playing);
});
