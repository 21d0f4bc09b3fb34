import { describe, expect, it } from 'vitest';
import { because } from './sentence.ts';

describe('a reason of the engine', () => {
  it.each([
    'node1 has no power',
    'cable of node2 is out',
    'link from node1 to node2 is cut',
    'port 4789/udp is closed on node3',
    'already voted for node2 in term 7',
    'log behind: (6,43) < (6,44)',
    'node node6 is down',
    'it has stopped (started)',
    'needs 256 MiB, free 120 MiB',
    'node.labels.zone==b, it is a',
    'its node is lost or drained',
    'no suitable node (max replicas per node limit exceed)',
  ])('is told in English as the engine gives it: %s', (reason) => {
    expect(because(reason).toLowerCase()).toBe(`${reason}.`.toLowerCase());
  });
});
