// @module-tag slow
/** The list of actions that the time bar and History share, with the durations of their steps. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { durationText } from '../../../ui/features/timeline/chapter-text.ts';
import { layOutChapters, storyAt } from '../../../ui/features/timeline/chapters.ts';
import { buildActionEntries } from '../../../ui/features/timeline/use-actions.ts';
import { Viewer } from '../../fixtures/worker/viewer.ts';
import { trueDurations } from '../../invariants/narration/durations.ts';
import { FullTrace } from '../../invariants/narration/full-trace.ts';

async function play(moves, scenario = 'first-swarm') {
  const viewer = await Viewer.of(scenarioNamed(scenario), { paused: true });
  for (const move of moves) {
    await (move.startsWith('node') ? viewer.kill(move) : viewer.run(move));
    await viewer.call({ call: 'advance', seconds: 90 });
  }
  return viewer;
}

const entries = ({ actions, beats }) => buildActionEntries(actions, beats);
const timed = (viewer) =>
  entries(viewer).flatMap(({ chapters }) =>
    chapters.flatMap(({ label, duration }) => (duration === null ? [] : `${label} ${durationText(duration)}`)),
  );

test('an outage that never ends has no duration', async () => {
  const viewer = await play(['node1'], 'drupal');
  expect(entries(viewer)[1].chapters.map(({ label }) => label)).toContain('Leadership ends');
  expect(timed(viewer)).toEqual([]);
});

test.each([
  ['node1', /^Timers run out \d+ s,Election \d ms,node1 marked Down 3\d s,Tasks rescheduled 5 s$/],
  ['node4', /^Heartbeats missed 1\d s,Tasks rescheduled 5 s$/],
  ['docker service scale -d web=9', /^Tasks scheduled \d+ ms$/],
  ['docker service update -d --force web', /^Replacing tasks \d+ s$/],
  ['docker kill $(docker ps -q | head -1)', /^Restart delay 5 s$/],
])('the event log confirms each duration after %s', async (move, expected) => {
  const viewer = await play([move]);
  expect(timed(viewer).join()).toMatch(expected);
  const trace = new FullTrace();
  for (const event of viewer.events) trace.note(event);
  for (const [index, { lasted }] of viewer.beats.entries()) {
    const story = viewer.beats[index - 1]?.story;
    if (lasted) expect(trueDurations(story.step, story, trace)).toContain(lasted);
  }
});

test('a link has the same actions, and Undo removes the last', async () => {
  const moves = [
    'docker service scale web=9',
    'node4',
    'docker node update --availability drain node5',
    'docker service rm web',
    'node3',
  ];
  const viewer = await play(moves);
  const names = () => entries(viewer).map(({ name }) => name);
  const expected = ['Setup', ...moves.map((move) => move.replace(/^node/, 'kill node'))];
  expect(names()).toEqual(expected);
  const { link } = await viewer.call({ call: 'share', view: 'cluster' });
  await viewer.call({ call: 'open', moment: { link } });
  expect(names()).toEqual(expected);
  await viewer.call({ call: 'undo' });
  expect(names()).toEqual(expected.slice(0, -1));
});

test('a task that ends by itself has an entry of its own', async () => {
  const viewer = await play(['docker service create -d --name nap alpine sleep 70']);
  expect(entries(viewer).map(({ kind }) => kind)).toEqual(['setup', 'action', 'unprompted']);
});

test('the steps of overlapping actions are named with their nodes', async () => {
  const viewer = await play([]);
  for (const node of ['node1', 'node4']) {
    await viewer.call({ call: 'advance', seconds: 6 });
    await viewer.kill(node);
  }
  await viewer.call({ call: 'advance', seconds: 90 });
  const [, first, second] = entries(viewer);
  const labels = [...first.chapters, ...second.chapters].map(({ label }) => label);
  const expected = ['node1: Leader fails', 'node4: Node fails', 'Election', 'node1, node4: Heartbeats missed'];
  expect(labels.filter((label) => expected.includes(label))).toEqual(expected);
  expect(labels).toEqual(expect.arrayContaining(['node1: Marked Down', 'node4: Marked Down']));
  expect(second.joint).toBe(first.joint);
});

test('a step names the earlier action that it continues', async () => {
  const viewer = await play([]);
  await viewer.kill('node4');
  await viewer.call({ call: 'advance', seconds: 6 });
  await viewer.run('docker network create -d overlay back');
  await viewer.call({ call: 'advance', seconds: 60 });
  expect(entries(viewer)[2].chapters.at(-1)).toMatchObject({ label: 'Tasks rescheduled', continues: 'kill node4' });
});

test.each([
  ['docker kill web.1.u1irc9hrqh1rsp6buacmssc8i', 'kill web.1'],
  ['set -a; source .env; docker stack deploy -c compose.yaml app', 'deploy app'],
  ['cd shop && docker service scale web=3', 'scale web=3'],
])('%s is briefly named %s', (command, name) => {
  expect(buildActionEntries([{ action: { kind: 'command', command }, at: 1, after: 1 }], [])[1].briefName).toBe(name);
});

test('a node is not called Down while the new leader still waits for it', async () => {
  const viewer = await play([]);
  await viewer.kill('node1');
  await viewer.call({ call: 'advance', seconds: 30 });
  expect(entries(viewer)[1].chapters.at(-1).label).toBe('Heartbeats missed');
});

test('the time bar shows the steps of an update and of the failure that overlaps it', async () => {
  const viewer = await play([]);
  await viewer.run('docker service update -d --image nginx:1.27 web');
  await viewer.call({ call: 'advance', seconds: 3 });
  await viewer.kill('node1');
  await viewer.call({ call: 'advance', seconds: 120 });
  const [all, { beats, snapshot }] = [entries(viewer), viewer];
  const focus = { current: 2, open: storyAt(beats, all[2], snapshot.now), isStuck: false, isOver: true, growth: 0 };
  const chaptersAt = (width) => layOutChapters(all, beats, { ...focus, width }, () => 90);
  for (let width = 0; width < 1400; width += 20)
    expect(chaptersAt(width).every((chapter) => Number.isFinite(chapter.width))).toBe(true);
  const steps = chaptersAt(780).flatMap(({ story, names }) => (story ? `${names} ${story.step}` : []));
  expect(steps.join()).toMatch(/^web update-starts,web slots,node1 leader-fails,.*node1 election.*web slots/);
});
