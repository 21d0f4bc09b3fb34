// @module-tag slow
/** A change that the leader proposed and could not commit is not told as if it had happened. */

import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { parseMove } from '../../../course/format/move.ts';
import { milestonesOf } from '../../../ui/features/timeline/milestones.ts';
import { nameLookupOf } from '../../../ui/narration/event-subjects.ts';
import { slotLanes } from '../../../ui/views/scheduler/slot-lanes.ts';
import { LessonPlayer } from '../../fixtures/lesson-player.ts';
import { readInspector } from '../../fixtures/ui/inspector-reader.ts';

async function play(scenario, ...moves) {
  const player = await LessonPlayer.begin({ start: scenarioNamed(scenario) });
  for (const move of moves) await player.play(parseMove(move));
  const { snapshot, events, sentence } = readInspector(player.world);
  return {
    log: events.map(sentence).join('\n'),
    labels: milestonesOf(events, snapshot).map(({ label }) => label),
    marks: () =>
      slotLanes(
        snapshot,
        snapshot.services[0],
        events,
        0,
        undefined,
        nameLookupOf(snapshot, events).isUncommitted,
      ).marks.map(({ text }) => text),
  };
}

const SCALE = 'node1: timeout 1 docker service scale -d web=9 || true';

test.each([
  ['while the leader waits for a majority', ['!power-off node2', '!power-off node3', SCALE]],
  ['after another manager has taken over', ['!cable-cut node1', SCALE, 'wait 40']],
  ['after the leader has lost power', ['!cable-cut node1', SCALE, '!power-off node1', 'wait 40']],
])('a change is only proposed %s', async (_, moves) => {
  const { log, labels, marks } = await play('first-swarm', ...moves);
  expect(log).toContain('node1 proposed a change, but could not commit it. Proposed: “The service web has a new spec.');
  expect(log).not.toMatch(/^The service web has a new spec/m);
  expect(labels.join()).not.toContain('6 to 9');
  expect(marks()).not.toContain('Scaled to 9');
});

test.each(['first-swarm', 'voting-app', '20x100'])('the committed changes of %s outlast their leader', async (name) => {
  const { log, labels } = await play(
    name,
    'wait 3',
    'node1: docker service create -d --name api nginx',
    '!power-off node1',
    'wait 40',
  );
  expect(log).not.toContain('could not commit');
  expect(labels).toContain('api created');
});

test('a change that its leader commits in a later term has happened', async () => {
  const moves = ['!power-off node2', '!power-off node3', SCALE, 'wait 40', '!power-on node2', 'wait 90'];
  const { log, labels } = await play('first-swarm', ...moves);
  expect(log).toMatch(/web\.9/);
  expect(log).not.toContain('could not commit it. Proposed: “The service web');
  expect(labels.join()).toContain('6 to 9');
});
