import { describe, expect, it } from 'vitest';
import { faultFromArguments, readFault, writeFault } from './fault-syntax.ts';

describe('the arguments of a script', () => {
  it.each<[[string, ...unknown[]], object]>([
    [['power-off', 'node1'], { machine: 'node1' }],
    [['link-cut', 'a', 'b'], { from: 'a', to: 'b' }],
    [['link-quality', 'a', 'b', { delayMs: 90, LOSS: 0 }], { from: 'a', to: 'b', delayMs: 90, loss: 0 }],
    [['port-close', 'a', 2377], { machine: 'a', port: 2377, protocol: 'tcp' }],
    [['port-close', 'a', '4789', 'UDP'], { machine: 'a', port: 4789, protocol: 'udp' }],
    [['disk-lost', 'a', 'Raft'], { machine: 'a', what: 'raft' }],
    [['disk-lost', 'a'], { machine: 'a', what: 'everything' }],
    [['partition', 'a', 'b'], { machines: ['a', 'b'] }],
    [['partition', 'a', ['b', 'c']], { machines: ['a', 'b', 'c'] }],
    [['address-add', 'a', '10.0.2.15/24'], { machine: 'a', address: '10.0.2.15/24', device: 'eth0' }],
    [['machine-create', 'A', '10.0.0.1', 'AArch64'], { machine: 'A', address: '10.0.0.1', architecture: 'aarch64' }],
    [['container-crash', 'a', 'web.1'], { machine: 'a', container: 'web.1', exitCode: 137 }],
    [['container-crash', 'a', '123', 0], { machine: 'a', container: '123', exitCode: 0 }],
  ])('%j', ([kind, ...args], fields) => {
    expect(faultFromArguments(kind, args)).toStrictEqual({ kind, ...fields });
  });

  it.each<[[string, ...unknown[]], string]>([
    [['meteor', 'a'], 'there is no fault named "meteor"'],
    [['link-cut', 'a'], 'link-cut: the other host is missing; it must be a host name'],
    [['port-close', 'a', 53, 'sctp'], 'port-close: protocol must be tcp or udp, not "sctp"'],
    [['port-close', 'a', ''], 'port must be a whole number from 0 to 65535, not ""'],
    [['disk-lost', 'a', 'logs'], 'the lost part must be everything or raft, not "logs"'],
    [['power-off', 'a', 'b'], 'power-off: unexpected argument "b"'],
    [['link-quality', 'a', 'b', { delay: 9 }], 'unknown setting "delay"; the settings are delayMs, '],
    [['link-quality', 'a', 'b', { kind: 'link-cut' }], 'unknown setting "kind"'],
    [['link-quality', 'a', 'b', 200], 'give at least one of the settings'],
    [['partition', 'a', 7], 'machines must be a list of host names, not ["a",7]'],
    [['partition', 'a', []], 'machines must not be an empty list'],
  ])('%j is rejected', ([kind, ...args], message) => {
    expect(() => faultFromArguments(kind, args)).toThrow(message);
  });
});

describe('the syntax of lessons', () => {
  it.each([
    ['Port-Close node2 4789/UDP', 'port-close node2 4789/udp'],
    ['disk-lost node2 RAFT', 'disk-lost node2 raft'],
    ['address-add node2 10.0.2.15/24 eth1', 'address-add node2 10.0.2.15/24 eth1'],
    ['machine-create pi 10.0.0.9 ARMv7l', 'machine-create pi 10.0.0.9 armv7l'],
  ])('%s', (text, written) => {
    expect(writeFault(readFault(text))).toBe(written);
  });

  it.each([
    ['port-close node2 4789/sctp', 'protocol must be tcp or udp'],
    ['port-close node2 4789/udp/tcp', 'unexpected argument "tcp"'],
    ['link-quality a b loss', 'loss must be a number'],
    ['partition', 'machines is missing'],
  ])('%s is rejected', (text, message) => {
    expect(() => readFault(text)).toThrow(message);
  });

  it('cannot express a field that only commands set', () => {
    expect(writeFault({ kind: 'port-close', machine: 'a', port: 1, protocol: 'udp', exceptIpsec: true })).toBeNull();
  });
});
