import { beforeEach, describe, expect, test } from 'vitest';
import { ShellWorld } from '../../fixtures/shell-world.ts';

describe('host commands that inject faults', () => {
  let world: ShellWorld;
  const stateOf = (host: string) => world.cluster.snapshot().machines.find(({ name }) => name === host)!;
  const nodes = () => world.run('node1', "docker node ls --format '{{.Hostname}} {{.Status}}'");
  beforeEach(() => {
    world = new ShellWorld({ machines: 3, managers: 1 });
  });

  test('a port is closed by a rule, listed, and opened again', async () => {
    await world.all('node3', 'sudo iptables -A INPUT -p tcp --dport 2377 -j DROP');
    await world.all('node3', 'iptables -I INPUT 2 -p udp -m multiport --dports 4789,7946 -j REJECT');
    expect(stateOf('node3').closedPorts).toHaveLength(3);
    expect(await world.run('node3', 'sudo iptables -L -n')).toContain('DROP       tcp  --  0.0.0.0/0');
    expect(await world.run('node3', 'sudo iptables -S INPUT | grep -c dport')).toBe('2');
    await world.all('node3', 'sudo iptables -D INPUT -p tcp --dport 2377 -j DROP', 'sudo iptables -F');
    expect(stateOf('node3').closedPorts).toEqual([]);
  });

  test('a rule for another machine cuts one direction of their link', async () => {
    await world.all('node2', 'sudo iptables -A INPUT -s 192.168.99.101 -j DROP');
    expect(await world.run('node2', 'ping -c 1 -W 2 node1 | tail -2')).toContain('100% packet loss');
    expect(await world.run('node2', 'sudo iptables -S')).toContain('-A INPUT -s 192.168.99.101/32 -j DROP');
    await world.all('node2', 'sudo iptables -A OUTPUT -d node1 -j DROP');
    await world.pass(40);
    expect(await nodes()).toContain('node2 Down');
    await world.all('node2', 'sudo iptables -F');
    await world.until('node1', "docker node ls --format '{{.Hostname}} {{.Status}}'", /node2 Ready/);
  });

  test('taking an interface down', async () => {
    await world.all('node3', 'sudo ip link set dev eth0 down');
    await world.pass(40);
    expect(await nodes()).toContain('node3 Down');
    await world.all('node3', 'sudo ip link set eth0 up');
    await world.until('node1', "docker node ls --format '{{.Hostname}} {{.Status}}'", /node3 Ready/);
  });

  test('adding latency and packet loss', async () => {
    await world.all('node3', 'sudo tc qdisc add dev eth0 root netem delay 100ms');
    expect(await world.run('node3', 'ping -c 1 node1')).toMatch(/time=10\d\.\d+ ms/);
    expect(await world.run('node3', 'tc qdisc show dev eth0')).toContain(
      'netem 8001: dev eth0 root refcnt 2 limit 1000 delay 100ms',
    );
    await world.all('node3', 'sudo tc qdisc change dev eth0 root netem delay 10ms 2ms loss 30%');
    expect(await world.run('node3', 'tc qdisc')).toContain('delay 10ms loss 30%');
    await world.all('node3', 'sudo tc qdisc del dev eth0 root');
    expect(await world.run('node3', 'ping -c 1 node1')).toMatch(/time=[01]\.\d+ ms/);
  });

  test('netem belongs to one host, and ping shows its loss', async () => {
    await world.all('node3', 'sudo tc qdisc add dev eth0 root netem loss 50%');
    await world.all('node2', 'sudo tc qdisc add dev eth0 root netem delay 200ms');
    expect(await world.run('node1', 'tc qdisc')).toContain('fq_codel');
    expect(await world.run('node3', 'ping -c 20 -q node1')).toMatch(/ [2-7]\d% packet loss/);
    await world.all('node3', 'sudo tc qdisc del dev eth0 root');
    expect(await world.run('node2', 'ping -c 1 node3')).toMatch(/time=20\d\.\d+ ms/);
  });

  test('rebooting and powering off', async () => {
    await world.run('node3', 'sudo reboot');
    await world.until('node1', "docker node ls --format '{{.Hostname}} {{.Status}}'", /node3 Ready/);
    expect(stateOf('node3').power).toBe(true);
    await world.run('node3', 'sudo shutdown -h now');
    expect(stateOf('node3').power).toBe(false);
  });

  test('setting the clock and signalling the daemon', async () => {
    await world.all('node2', 'sudo date -s "+1 hour"');
    expect(stateOf('node2').troubles?.clockOffset).toBeCloseTo(3600, 0);
    await world.all('node2', 'sudo kill -STOP $(pidof dockerd)');
    expect(stateOf('node2').troubles?.paused).toBe(true);
    await world.all('node2', 'sudo pkill -CONT dockerd');
    expect(stateOf('node2').troubles?.paused).toBeUndefined();
  });

  test('breaking another machine over ssh', async () => {
    expect(await world.run('node1', 'ssh docker@node2 hostname')).toBe('node2');
    expect(await world.run('node1', 'ssh 192.168.99.103 "exit 3"')).toBe('exit 3');
    expect(await world.run('node1', 'ssh nowhere')).toContain('Could not resolve hostname nowhere');
  });

  test.each([
    ['iptables -A INPUT -p tcp --dport 99999 -j DROP', "invalid port/service `99999' specified"],
    ['iptables -A INPUT --dport 80 -j DROP', 'unknown option "--dport"'],
    ['iptables -Z', 'swarmscope: iptables -Z is not modelled'],
    ['tc qdisc add dev eth1 root netem delay 1ms', 'Cannot find device "eth1"'],
    ['tc qdisc add dev eth0 root netem loss 200%', 'Illegal "loss"'],
    ['ip link set eth9 down', 'Cannot find device "eth9"'],
    ['shutdown 12:00', 'swarmscope: a scheduled shutdown'],
    ['killall nginx', 'nginx: no process found'],
  ])('%s is refused', async (command, complaint) => {
    const before = world.cluster.snapshot();
    expect(await world.run('node2', command)).toContain(complaint);
    expect(world.cluster.snapshot().machines).toEqual(before.machines);
  });
});
