// @module-tag slow
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { CaptionReader } from '../../../testing/fixtures/ui/caption-reader.ts';
import { docker, testSentences, UPDATE } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'an update pauses although every task runs',
    moves: [
      '!partition node4 node5',
      docker('service update -d --image nginx:1.27 --update-parallelism 6 web'),
      'wait 40',
      '!links-mend node4 node5',
      'wait 15',
    ],
    says: /is paused.*its node was marked Down.*start over with docker service update --force web/,
  },
  {
    name: 'a full disk pauses an update',
    moves: [
      '!disk-full node4',
      docker('service update -d --image nginx:1.27 web'),
      'wait 40',
      '!disk-mend node4',
      'wait 30',
    ],
    says: /The update of web is paused\. A new task failed on a node whose disk was full/,
  },
  {
    name: 'a full disk pauses a rollback',
    moves: [
      '!disk-full node4',
      docker('service update -d --force web'),
      'wait 30',
      docker('service rollback -d web'),
      'wait 30',
    ],
    says: /rollback of web is paused.*Free space there/,
    never: /version that works/,
  },
  {
    name: 'a mistyped image is first tried on a full disk',
    moves: [
      '!disk-full node2',
      docker('service update -d --image nginx:typo web'),
      'wait 10',
      '!disk-mend node2',
      'wait 30',
    ],
    says: /is paused\. A new task failed: “No such image/,
    finding: { code: 'task-rejected', figures: { reason: 'no-image' } },
  },
  {
    name: 'a rollback goes back to another typo',
    moves: [
      docker('service update -d --image nginx:typo web'),
      'wait 10',
      docker('service update -d --image nginx:oops --update-failure-action rollback web'),
      'wait 12',
    ],
    says: /rollback of web is paused\. A new task failed: “No such image: nginx:typo/,
  },
  {
    name: 'a new task of an update is killed',
    moves: [docker('service update -d --image nginx:1.27 web'), 'wait 6', docker('kill $(docker ps -q)', 2), 'wait 40'],
    says: /is paused\. A new task was ended from outside.*Run docker service update --force web/,
  },
  {
    name: 'a killed task has paused the update',
    moves: [UPDATE, 'wait 5', docker('kill $(docker ps -q)', 2), 'wait 8'],
    says: /^The update of web is paused/,
  },
  {
    name: 'the node of an updated task loses its label',
    moves: [
      docker('node update --label-add x=y node4'),
      docker('service update -d --constraint-add node.labels.x==y web'),
      'wait 6',
      docker('node update --label-rm x node4'),
      'wait 10',
    ],
    says: /is paused\. A new task was stopped, because its node no longer met/,
  },
  {
    name: 'an update tolerates one failure and pauses at another',
    moves: [
      '!disk-full node4',
      docker(
        'service update -d --health-cmd false --health-interval 2s --update-parallelism 6 --update-max-failure-ratio 0.4 web',
      ),
      'wait 12',
    ],
    says: /is paused\. A new task failed its health check/,
  },
  {
    name: 'a rollback pauses on a full disk',
    moves: [
      '!disk-full node4',
      docker('service update -d --image nginx:1.27 --update-failure-action rollback web'),
      'wait 40',
    ],
    says: /rollback of web is paused.*--force web/,
  },
  {
    name: 'a drain pauses an update',
    moves: [
      docker('service update -d --image nginx:1.27 web'),
      'wait 8',
      docker('node update --availability drain node4'),
      'wait 30',
    ],
    says: /update of web is paused\. A new task was stopped, because its node was drained\..*--force web/,
  },
  {
    name: 'the return of a node pauses the update that waited for it',
    moves: [
      '!power-off node4',
      'wait 1',
      docker('service update -d --image nginx:1.27 web'),
      'wait 60',
      '!power-on node4',
      'wait 30',
    ],
    says: /update of web is paused\. A new task was given up, because its node was marked Down\./,
  },
  {
    name: 'an update is paused by a removal, after a harmless drain',
    moves: [
      docker('service update -d --update-delay 20s --image nginx:1.27 web'),
      'wait 20',
      docker('node update --availability drain node2'),
      'wait 5',
      docker('node rm -f node4'),
      'wait 5',
    ],
    says: /update of web is paused/,
    never: /its node was drained/,
  },
]);

test.each(['service rollback -d web', 'service update -d --image nginx:1.27 web'])(
  'a pause keeps its reason until `docker %s` is committed',
  async (command) => {
    const failing = docker('service update -d --args false web');
    const reader = await CaptionReader.of(scenarioNamed('first-swarm'), failing, 'wait 20');
    const pauses = () => reader.verdict.findings.filter(({ code }) => code === 'update-paused');
    const [{ figures, since }] = pauses();
    reader.player.sandbox.runner.start('node1', `docker ${command}`, 120);
    for (let step = 0; step < 400 && pauses().length > 0; step++) {
      expect(pauses()).toMatchObject([{ figures, since }]);
      await reader.play('wait 0.0002');
    }
    expect(pauses()).toEqual([]);
    expect(reader.transcript).not.toMatch(/whatever ended it/);
  },
);
