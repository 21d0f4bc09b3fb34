import { describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { findingTextOf } from '../../../diagnosis/findings/finding-words.ts';
import type { Fault } from '../../../protocol/faults.ts';
import { decodeLink } from '../../../sandbox/saved/decode-link.ts';
import { faultCommand } from '../../../ui/actions/fault-command.ts';
import { ShellWorld } from '../../fixtures/shell-world.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';
import { connect } from '../../saved-work/page-calls.ts';

describe.each([
  ['the routing mesh', 'docker service create -q -p 8080:80 nginx'],
  ['docker run', 'docker run -d -p 8080:80 nginx; sleep 3'],
])('a port published by %s', (_, publish) => {
  const door = { machine: 'node1', port: 8080, protocol: 'tcp' } as const;
  const request = (world: ShellWorld): Promise<string> => world.run('node2', 'curl -sS -m 2 node1:8080');
  const type = (world: ShellWorld, fault: Fault): Promise<void> =>
    world.all('node1', faultCommand(fault, world.cluster.snapshot(), 'node1')!);

  test('is closed by the fault, which is listed in DOCKER-USER', async () => {
    const world = new ShellWorld();
    await world.all('node1', publish);
    world.fault({ kind: 'port-close', ...door });
    expect(await request(world)).toContain('timed out');
    expect(await world.run('node1', 'iptables -S | grep 8080.*DROP')).toBe(
      '-A DOCKER-USER -p tcp -m conntrack --ctorigdstport 8080 --ctdir ORIGINAL -j DROP',
    );
    await type(world, { kind: 'port-open', ...door });
    expect(await request(world)).toContain('Welcome');
  });

  test("is closed by the fault's command", async () => {
    const world = new ShellWorld();
    await world.all('node1', publish);
    await type(world, { kind: 'port-close', ...door });
    expect(await request(world)).toContain('timed out');
    expect(world.cluster.snapshot().machines[0]!.closedPorts).toEqual([
      { port: 8080, protocol: 'tcp', by: 'DOCKER-USER' },
    ]);
  });
});

describe('the diagnosis', () => {
  const start = scenarioNamed('first-swarm')!;
  const blocked = ({ verdict }: CaptionReader) => verdict.findings.filter(({ code }) => code.endsWith('-blocked'));

  test('names the ports that ufw blocks, until they are allowed', async () => {
    const reader = await CaptionReader.of(start, 'node4: ufw allow 7946; ufw enable', 'wait 3');
    expect(blocked(reader).map((finding) => findingTextOf(finding, []))).toMatchObject([
      {
        command: 'sudo ufw status verbose',
        remedy: 'Allow port 4789/udp in ufw on node4. If a rule denies it, delete that rule.',
      },
    ]);
    await reader.play('node4: ufw allow from 192.168.99.0/24 to any port 4789 proto udp');
    expect(blocked(reader)).toEqual([]);
  });

  test('blames DOCKER-USER for a published port, and never INPUT', async () => {
    const reader = await CaptionReader.of(start, 'node4: iptables -A INPUT -p tcp --dport 80 -j DROP', 'wait 3');
    expect(blocked(reader)).toEqual([]);
    await reader.play('node4: iptables -A DOCKER-USER -p tcp --dport 80 -j DROP');
    expect(blocked(reader).map((finding) => findingTextOf(finding, []))).toMatchObject([
      { command: 'sudo iptables -S DOCKER-USER' },
    ]);
  });
});

test('saved work replays the rules exactly', async () => {
  const call = connect();
  await call({ call: 'load', start: 'blank', paused: true });
  const command = 'ufw allow 22; ufw enable; iptables -I DOCKER-USER -j RETURN; iptables -I INPUT -s node2 -j DROP';
  await call({ call: 'run', host: 'node1', command });
  const saved = await decodeLink((await call({ call: 'share', view: 'overview' })).link);
  const opened = connect();
  const { replay } = await opened({ call: 'open', moment: { file: JSON.stringify(saved) } });
  expect(replay?.match).toBe('exact');
  const listing = { call: 'run', host: 'node1', command: 'ufw status; iptables -S' } as const;
  const { screen } = (await opened(listing)).result;
  expect(screen).toContain('Status: active');
  expect(screen).toEqual((await call(listing)).result.screen);
});
