import { expect, it } from 'vitest';
import type { HopEnd } from '../../../protocol/connection-view.ts';
import { flowEnds } from './connection-log.ts';

const task = (id: string): HopEnd => ({ workload: { kind: 'service', id, name: id }, container: id, machine: 'node1' });

it('gives a flow another row than the last one if its source, host, port or protocol differs', () => {
  expect(flowEnds(task('a'), { host: 'db', port: 80, protocol: 'tcp' }).key).toBe('a>db:80/tcp');
  expect(flowEnds(task('a'), { host: 'db', port: 53, protocol: 'tcp' }).key).toBe('a>db:53/tcp');
  expect(flowEnds(task('a'), { host: 'db', port: 53, protocol: 'udp' }).key).toBe('a>db:53/udp');
  expect(flowEnds(task('a'), { host: 'dns', port: 53, protocol: 'udp' }).key).toBe('a>dns:53/udp');
  expect(flowEnds(task('b'), { host: 'dns', port: 53, protocol: 'udp' }).key).toBe('b>dns:53/udp');
  expect(flowEnds(null, { host: 'dns', port: 53, protocol: 'udp' }).key).toBe('>53/udp');
});
