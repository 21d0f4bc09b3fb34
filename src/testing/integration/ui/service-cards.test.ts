// @module-tag slow
/** Tests the cards of jobs, the service that a card blames, and the order of findings. */

import { describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { countsOf } from '../../../diagnosis/assessment/assess.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { groupFindings } from '../../../ui/features/problems/problem-groups.ts';
import { taskName } from '../../../ui/state/rows.ts';
import { serviceStatus } from '../../../ui/state/service-status.ts';
import { blamesSubject } from '../../../ui/views/shared/failing-services.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';

const docker = (command: string): string => `node1: docker ${command}`;
const play = (...moves: string[]): Promise<CaptionReader> => CaptionReader.of(scenarioNamed('first-swarm')!, ...moves);
const snapshotOf = (reader: CaptionReader): Snapshot => reader.player.world.snapshot();

const MAIL = 'service create -d --name mail --mode replicated-job --replicas 5 --max-concurrent 2';

describe('a job', () => {
  test('counts as starting only the tasks that exist', async () => {
    const reader = await play(docker(`${MAIL} redis:7 sleep 1`));
    const notes = new Set<string>();
    for (let step = 0; step < 200; step++) {
      await reader.player.pass(0.1);
      const snapshot = snapshotOf(reader);
      const mail = snapshot.services.find(({ name }) => name === 'mail')!;
      notes.add(serviceStatus(mail, countsOf(snapshot, mail)).note);
    }
    expect([...notes]).toEqual(expect.arrayContaining(['2 starting', 'completed']));
    expect([...notes].filter((note) => /^[3-5]/.test(note))).toEqual([]);
  });

  test('numbers its tasks as Docker does, which shows no slot 0', async () => {
    const reader = await play(
      docker(`${MAIL} alpine sleep 60`),
      docker('service create -d --name tidy --mode global-job --constraint node.hostname==node4 alpine sleep 60'),
      'wait 5',
    );
    const tasks = snapshotOf(reader).tasks.filter(({ serviceName }) => serviceName !== 'web');
    expect(tasks.map(taskName).sort()).toEqual(['mail on node3', 'mail.1', 'tidy on node4']);
    expect(tasks.map(nameOf).sort()).toEqual(['mail', 'mail.1', 'tidy']);
  });
});

test.each([
  ['is not on its network', 'redis:7 redis-cli -h cache incr sent'],
  ['calls the wrong port', '--network back redis:7 redis-cli -h cache -p 6380 incr sent'],
])('a healthy service has no problem if its caller %s', async (_, rest) => {
  const reader = await play(
    docker('network create -d overlay back'),
    docker('service create --name cache --network back redis:7'),
    docker(`${MAIL} ${rest}`),
    'wait 30',
  );
  const { findings } = reader.verdict;
  expect(findings.map(({ code }) => code)).toContain('requests-failing');
  expect(findings.filter(({ subject }) => subject.name === 'cache')).toEqual([]);
});

test('a healthy service is not marked as failing if a container outside its network calls it', async () => {
  const reader = await play(
    docker('service create --name cache redis:7'),
    docker(`run -d redis:7 sh -c 'while true; do redis-cli -h cache ping; sleep 1; done'`),
    'wait 15',
  );
  const { findings } = reader.verdict;
  expect(findings.map(({ code }) => code)).toContain('requests-failing');
  expect(findings.filter(blamesSubject)).toEqual([]);
});

describe('the problem list', () => {
  const listed = ({ verdict }: CaptionReader): string[] =>
    groupFindings(verdict.findings).map(({ root, severity }) => `${severity} ${root.code}`);
  const GPU = 'service create -d --name gpu --mode global --constraint node.labels.gpu==true';

  test('puts a crash loop before a newer global service that needs no task', async () => {
    const reader = await play(
      docker('service create -d --name db postgres'),
      'wait 30',
      docker(`${GPU} nginx`),
      'wait 9',
    );
    expect(listed(reader)).toEqual(['problem crash-loop', 'note no-eligible-node']);
  });

  test('counts such a service as a problem once requests to it fail', async () => {
    const reader = await play(docker(`${GPU} -p 81:80 nginx`), 'wait 9', 'node1: curl -m 2 localhost:81', 'wait 1');
    expect(listed(reader)).toEqual(['problem no-eligible-node', 'note request-failed']);
  });

  test('puts data that was left behind before newer notes on what was asked for', async () => {
    const reader = await play(
      docker('service create --name db --mount src=data,dst=/data --constraint node.hostname==node4 redis:7'),
      docker('service update --constraint-rm node.hostname==node4 --constraint-add node.hostname==node5 db'),
      docker('service create -d --name importer --replicas 0 redis:7'),
      docker('node update --availability drain node3'),
      'wait 20',
    );
    expect(listed(reader)).toEqual(['note volume-left-behind', 'note node-drained', 'note scaled-to-zero']);
  });
});
