// @module-tag slow
/** The failure test on a cluster that has a fault already. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { openLocalSession } from '../../node/library/local-session.ts';
import type { FailureReport } from '../../protocol/failure-test.ts';
import type { Fault } from '../../protocol/faults.ts';
import { createScripting } from '../../scripting/scripting.ts';

/** A string is a command on `host`. */
async function reportAfter(
  fault: Fault | string,
  seconds = 0,
  start = 'first-swarm',
  host = 'node4',
): Promise<FailureReport> {
  const port = await openLocalSession(scenarioNamed(start)!);
  const swarm = createScripting(port);
  await (typeof fault === 'string' ? swarm.run(host, fault) : port.call({ call: 'fault', fault }));
  if (seconds > 0) await swarm.time.advance(seconds);
  return (await port.call<'failure-test'>({ call: 'failure-test' })).report!;
}

const failuresIn = ({ experiments }: FailureReport) => experiments.flatMap(({ failures }) => failures);

test('names a paused container', async () => {
  const report = await reportAfter('docker pause $(docker ps -q)');
  expect(report.lead).toMatch(/^Before any failure/);
  expect(failuresIn(report)).toMatchObject([{ finding: 'task-paused', remedy: expect.stringContaining('unpause') }]);
});

test('waits until the swarm has dealt with a lost leader', async () => {
  const { experiments } = await reportAfter({ kind: 'cable-cut', machine: 'node1' });
  expect(experiments.filter(({ kind }) => kind === 'node' || kind === 'leader')).toHaveLength(4);
});

test('finds a port that only one node blocks', async () => {
  const { assumptions } = await reportAfter({ kind: 'port-close', machine: 'node1', port: 80, protocol: 'tcp' });
  expect(assumptions).toContainEqual(expect.stringMatching(/^Clients send requests to :80/));
});

test('gives the remedy for a firewall that drops requests', async () => {
  const report = await reportAfter({ kind: 'port-close', machine: 'node4', port: 4789, protocol: 'udp' });
  expect(report.lead).toMatch(/^Before any failure/);
  expect(failuresIn(report)[0]!.remedy).toContain('4789');
});

test('does not blame an update for the requests that a cut link loses', async () => {
  const report = await reportAfter({ kind: 'link-cut', from: 'node1', to: 'node2' }, 60);
  const lost = failuresIn(report).filter(({ is }) => is === 'requests-lost');
  expect(lost).toMatchObject([{ cause: expect.stringMatching(/network/), place: null }]);
});

test('does not blame an experiment for a slow crash loop', async () => {
  const report = await reportAfter('docker service rm db', 60, 'voting-app', 'node1');
  expect(report.lead).toMatch(/^Before any failure/);
  expect(failuresIn(report)).toContainEqual(expect.objectContaining({ finding: 'crash-loop' }));
});

test('counts a blocked published port as a problem before any experiment', async () => {
  const report = await reportAfter({ kind: 'port-close', machine: 'node2', port: 80, protocol: 'tcp' });
  expect(report.lead).toMatch(/^Before any failure/);
});

test('does not call an update with a long delay stuck', async () => {
  const report = await reportAfter('docker service update -d --update-delay 15m web', 5, 'first-swarm', 'node1');
  expect(failuresIn(report)).toEqual([]);
});

test('says that no manager runs, and which failure leaves no leader', async () => {
  const port = await openLocalSession(scenarioNamed('1+2')!);
  const swarm = createScripting(port);
  await swarm.run('node1', 'docker node update --availability drain node1');
  await swarm.run('node1', 'docker service create -q --name site --replicas 2 nginx');
  const { report } = await port.call<'failure-test'>({ call: 'failure-test' });
  expect(report!.lead).toMatch(/^Without node1, no leader is left/);
  await port.call({ call: 'fault', fault: { kind: 'power-off', machine: 'node1' } });
  await expect(port.call({ call: 'failure-test' })).rejects.toThrow(/No manager is running/);
});

test('says which outage no request has tested', async () => {
  const { experiments } = await reportAfter('true', 0, 'voting-app');
  const summaries = experiments.filter(({ kind, passed }) => kind === 'node' && passed).map(({ summary }) => summary);
  expect(summaries).toContainEqual(expect.stringMatching(/no request lost, but none tested the outage of .*redis/));
});
