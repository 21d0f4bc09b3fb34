/** Tests the settings that `swarm init`, `join` and `update` accept and refuse. */
import { describe, expect, test } from 'vitest';
import { swarmOf } from '../../fixtures/cli-user.ts';

const ADVERTISE = 'advertise address must be a non-zero IP address or network interface (with optional port number)';

describe('swarm init refuses', () => {
  test.each([
    ['--advertise-addr nosuch', ADVERTISE],
    ['--advertise-addr 999.1.1.1', ADVERTISE],
    ['--advertise-addr 0.0.0.0', ADVERTISE],
    ['--listen-addr eth9', 'listen address must be an IP address or network interface (with optional port number)'],
    [
      '--listen-addr 1.2.3.4',
      'manager stopped: failed to listen on remote API address: listen tcp 1.2.3.4:2377: bind: cannot assign requested address',
    ],
    [
      '--data-path-addr 0.0.0.0',
      'data path address must be a non-zero IP address or network interface (without a port number)',
    ],
    ['--data-path-port 80', 'Datapath port number is not in valid range (1024-49151) : 80'],
    ['--default-addr-pool 10.0.0.0/8 --default-addr-pool-mask-length 30', 'subnet size is out of range: 30'],
    ['--default-addr-pool-mask-length 33', 'subnet size is out of range: 33'],
    [
      '--default-addr-pool 10.0.0.0/16 --default-addr-pool-mask-length 8',
      'invalid CIDR: "10.0.0.0/16". Subnet size is too small for pool: 8',
    ],
  ])('%s', async (flags, complaint) => {
    const user = swarmOf(0, 0, 1);
    expect(await user.refused('node1', `docker swarm init ${flags}`)).toBe(`Error response from daemon: ${complaint}`);
    expect(await user.ok('node1', 'docker info')).toMatch('Swarm: inactive');
  });
});

test('swarm init accepts an interface as its address, and all settings at once', async () => {
  const user = swarmOf(0, 0, 1);
  await user.ok(
    'node1',
    'docker swarm init --advertise-addr eth0 --availability drain --task-history-limit 2 --dispatcher-heartbeat 10s --snapshot-interval 100 --max-snapshots 3 --cert-expiry 48h --default-addr-pool 10.20.0.0/16 --default-addr-pool-mask-length 26 --data-path-port 7777',
  );
  const info = await user.ok('node1', 'docker info');
  for (const line of [
    'Default Address Pool: 10.20.0.0/16',
    'SubnetSize: 26',
    'Data Path Port: 7777',
    'Task History Retention Limit: 2',
    'Snapshot Interval: 100',
    'Number of Old Snapshots to Retain: 3',
    'Heartbeat Period: 10 seconds',
    'Expiry Duration: 2 days',
    'Node Address: 192.168.99.101',
  ])
    expect(info).toContain(line);
  expect(await user.ok('node1', 'docker node ls')).toMatch(/node1 +Ready +Drain +Leader/);
});

test('the heartbeat decides how soon a lost node is down', async () => {
  const user = swarmOf(1, 1);
  await user.ok('node1', 'docker swarm update --dispatcher-heartbeat 2s');
  await user.wait(20);
  const cut = user.now;
  user.powerOff('node2');
  await user.until('node1', 'docker node ls', /node2 +Down/);
  expect(user.now - cut).toBeGreaterThan(3);
  expect(user.now - cut).toBeLessThan(8);
});

test('the history limit decides how many old tasks are kept', async () => {
  const user = swarmOf(1, 0);
  await user.ok('node1', 'docker swarm update --task-history-limit 2');
  await user.ok('node1', 'docker service create -q --name web nginx');
  for (let n = 0; n < 4; n++) await user.ok('node1', 'docker service update -q --force web');
  expect((await user.ok('node1', 'docker service ps -q web')).split('\n')).toHaveLength(2);
});

describe('swarm update refuses', () => {
  test.each([
    ['--dispatcher-heartbeat -1s', 'heartbeat time period cannot be a negative duration'],
    ['--cert-expiry 59m', 'minimum certificate expiry time is: 1h0m0s'],
  ])('%s', async (flags, complaint) => {
    const user = swarmOf(1, 0);
    expect(await user.refused('node1', `docker swarm update ${flags}`)).toBe(
      `Error response from daemon: rpc error: code = InvalidArgument desc = ${complaint}`,
    );
  });
});

describe('swarm join', () => {
  test.each([
    ['192.168.99.101', 'rpc error: code = InvalidArgument desc = A valid join token is necessary to join this cluster'],
    [
      '--token TOKEN 192.168.99.101:2378',
      'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp 192.168.99.101:2378: connect: connection refused"',
    ],
  ])('%s is refused after five attempts', async (words, complaint) => {
    const user = swarmOf(1, 0, 1);
    const token = await user.ok('node1', 'docker swarm join-token -q worker');
    const began = user.now;
    expect(await user.refused('node2', `docker swarm join ${words.replace('TOKEN', token)}`)).toBe(
      `Error response from daemon: ${complaint}`,
    );
    expect(user.now - began).toBeGreaterThan(9);
  });

  test('uses the port that the first manager listens on', async () => {
    const user = swarmOf(0, 0, 2);
    await user.ok('node1', 'docker swarm init --advertise-addr eth0 --listen-addr 0.0.0.0:2400');
    const token = await user.ok('node1', 'docker swarm join-token -q worker');
    await user.ok('node2', `docker swarm join --token ${token} 192.168.99.101:2400`);
  });

  test('gives up after five attempts if nothing listens', async () => {
    const user = swarmOf(1, 0, 2);
    const token = await user.ok('node1', 'docker swarm join-token -q worker');
    const began = user.now;
    expect(await user.refused('node2', `docker swarm join --token ${token} 192.168.99.103:2377`)).toBe(
      'Error response from daemon: rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp 192.168.99.103:2377: connect: connection refused"',
    );
    expect(user.now - began).toBeGreaterThan(9);
    expect(user.now - began).toBeLessThan(11);
    expect(await user.ok('node2', 'docker info')).toMatch('Swarm: inactive');
  });

  test.each(['worker', 'manager'])(
    'as a %s outlasts an election, and fails after 10 s without a quorum',
    async (role) => {
      const user = swarmOf(3, 0, 2);
      const join = `docker swarm join --token ${await user.ok('node1', `docker swarm join-token -q ${role}`)} node2`;
      user.powerOff('node1');
      await user.run('node4', join);
      await user.until('node4', 'docker info', /Swarm: active/);
      user.powerOff('node3');
      await user.wait(40);
      const began = user.now;
      expect(await user.refused('node5', join)).toMatch('code = Unknown desc = The swarm does not have a leader.');
      expect(user.now - began).toBeCloseTo(10, 0);
      expect(await user.ok('node5', 'docker info')).toMatch('Swarm: inactive');
    },
  );

  test('continues in the background if nothing responds', async () => {
    const user = swarmOf(1, 0, 1);
    const token = await user.ok('node1', 'docker swarm join-token -q worker');
    user.fault({ kind: 'cable-cut', machine: 'node1' });
    expect(await user.refused('node2', `docker swarm join --token ${token} 192.168.99.101`)).toMatch(
      /^Error response from daemon: Timeout was reached before node joined\./,
    );
    expect(await user.ok('node2', 'docker info')).toMatch('Swarm: pending');
    user.fault({ kind: 'cable-mend', machine: 'node1' });
    await user.until('node2', 'docker info', /Swarm: active/);
  });
});
