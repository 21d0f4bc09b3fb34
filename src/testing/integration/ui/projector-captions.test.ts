// @module-tag slow
/** On a projector, the caption and the picture show the same moment. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { layersOfCaption } from '../../../ui/features/caption/caption-layers.ts';
import { captionOf } from '../../../ui/features/caption/caption-text.ts';
import { layoutOverview } from '../../../ui/views/overview/layout/layout.ts';
import { focused } from '../../../ui/views/overview/model/focused.ts';
import { overviewModel } from '../../../ui/views/overview/model/model.ts';
import { serviceStylesOf } from '../../../ui/views/parts/columns/service-styles.ts';
import { CaptionReader, READER } from '../../fixtures/ui/caption-reader.ts';
import { docker, UPDATE } from '../../fixtures/ui/sentence-cases.ts';

const TEACHER = { ...READER, invites: true, isProjected: true };
const measure = (text, size) => text.length * size * 0.56;
const read = (...moves) => CaptionReader.of(scenarioNamed('first-swarm'), ...moves);
const snapshotOf = (reader) => ({ ...reader.player.world.snapshot(), ...reader.verdict });

/** Advances to the first moment at which the story is in this phase, and a task has no node. */
async function advanceToNewTasks(reader, phase, seconds) {
  for (let left = 2000; left > 0; left--) {
    const snapshot = snapshotOf(reader);
    if (snapshot.story?.phase.is === phase && snapshot.tasks.some(({ machine }) => !machine)) return snapshot;
    await reader.player.pass(seconds);
  }
  throw new Error(`no task waits for a node during "${phase}"`);
}

test.each([
  ['created', 'docker service scale -d web=10', 0.002],
  ['down', 'docker-machine kill node4', 0.04],
])('the tasks that the phase "%s" announces are drawn before they have a node', async (phase, command, seconds) => {
  const reader = await read();
  reader.player.sandbox.runner.start('node1', command, 120);
  const snapshot = await advanceToNewTasks(reader, phase, seconds);
  const [automatic, focus] = layersOfCaption(captionOf(snapshot, TEACHER), snapshot);
  for (const layers of [automatic, []])
    for (const height of [140, 298]) {
      const model = overviewModel(snapshot, snapshot, serviceStylesOf(snapshot), [], {}, { layers, isProjected: true });
      const layout = layoutOverview(focused(model, focus), { width: 960, height, clients: 'below', measure });
      expect(layout.model.pending.length).toBe(snapshot.tasks.filter(({ machine }) => !machine).length);
      expect(layout.tray.tiles.length).toBeGreaterThan(0);
    }
});

test.each([
  ['a scaling', [docker('service scale -d web=10')]],
  ['an update', [UPDATE]],
  ['a reboot', ['!power-off node4', 'wait 5', '!power-on node4']],
])('the recap of %s leaves a healthy cluster after a minute', async (_, moves) => {
  const reader = await read(...moves);
  while (reader.verdict.story?.phase.is !== 'recap') await reader.player.pass(1);
  await reader.player.pass(45);
  expect(captionOf(snapshotOf(reader), TEACHER).topic).toBe('story');
  await reader.player.pass(20);
  expect(captionOf(snapshotOf(reader), TEACHER).topic).toBe('healthy');
  // A learner reads at their own pace, and a talk's speaker decides when to go on.
  for (const other of [{ isProjected: false }, { invites: false }])
    expect(captionOf(snapshotOf(reader), { ...TEACHER, ...other }).topic).toBe('story');
});

test('a recap stays while its damage does', async () => {
  const reader = await read('!power-off node4');
  await reader.player.pass(100);
  expect(captionOf(snapshotOf(reader), TEACHER).lead).toBe('All services run normally without node4.');
});
