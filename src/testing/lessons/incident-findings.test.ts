// @module-tag slow
/** Each incident is a test of the diagnosis with a known answer: after its setup, the top finding names the injected fault. */
import { describe, expect, test } from 'vitest';
import { parseMove } from '../../course/format/move.ts';
import { type Incident, incidentKinds, plainIncident } from '../../course/incidents/incident.ts';
import type { FindingCode } from '../../protocol/finding.ts';
import { diagnose } from '../../sandbox/simulation/world-diagnosis.ts';
import { drawnIncidents } from '../fixtures/incidents.ts';
import { LessonPlayer } from '../fixtures/lesson-player.ts';

/** Returns what the first group of a pattern matches in the incident's setup or symptom, once for each match. */
type Drawn = (pattern: RegExp) => string[];
type Answer = [code: FindingCode, subject: string | undefined, figures: object];

const OUTAGES: Record<string, string> = { 'power-off': 'power', 'daemon-stop': 'daemon', 'cable-cut': 'cable' };
const containing = (text = 'nothing was drawn'): unknown => expect.stringContaining(text);
const service = (drawn: Drawn): string | undefined => drawn(/--name (\w+)/g).at(-1);
const struck = (drawn: Drawn): string[] => drawn(/!\S+ (node\d)/g);
const outage = (drawn: Drawn): string | undefined => OUTAGES[drawn(/!(\S+)/g)[0] ?? ''];

const ANSWERS: Record<string, (drawn: Drawn) => Answer> = {
  'machine-off': (drawn) => ['node-down', struck(drawn)[0], { outage: outage(drawn) }],
  drained: () => ['node-drained', expect.stringMatching(/^node[45]$/), { tasks: 0 }],
  'quorum-lost': (drawn) => [
    'quorum-lost',
    '',
    {
      quorum: { reachable: 1, total: 3, needed: 2 },
      missing: expect.arrayContaining(struck(drawn).map((node) => ({ node, outage: outage(drawn) }))),
    },
  ],
  'backup-restore': () => ['no-manager', '', { workers: 2, last: { node: 'node1', outage: 'state-lost' } }],
  'scaled-to-zero': (drawn) => ['scaled-to-zero', service(drawn), {}],
  'label-missing': (drawn) => [
    'unschedulable',
    service(drawn),
    { count: 2, filters: ['constraints'], requirements: [{ expression: drawn(/--constraint (\S+)/g)[0] }] },
  ],
  'not-refilled': (drawn) => ['node-idle', drawn(/active (node\d)/g)[0], {}],
  'too-large': (drawn) => [
    'unschedulable',
    service(drawn),
    { filters: ['resources'], requirements: [{ code: drawn(/--reserve-(\w+)/g)[0] === 'cpu' ? 'cpus' : 'memory' }] },
  ],
  'host-ports': (drawn) => [
    'unschedulable',
    service(drawn),
    { filters: ['host-ports'], count: Number(drawn(/--replicas (\d)/g)[0]) - 5 },
  ],
  'bad-image': () => ['task-rejected', 'web', { reason: 'no-image', image: containing('nginx-missing:1.28') }],
  'wrong-platform': (drawn) => ['unschedulable', service(drawn), { count: 2, filters: ['platform'] }],
  'registry-auth': (drawn) => ['task-rejected', service(drawn), { count: 2, reason: 'no-login' }],
  'crash-loop': (drawn) => ['crash-loop', service(drawn), { exitCode: 1, log: expect.stringMatching(/password/i) }],
  'out-of-memory': (drawn) => [
    'crash-loop',
    service(drawn),
    { exitCode: 137, reason: { is: 'out-of-memory', limitBytes: 32 * 2 ** 20 } },
  ],
  'never-healthy': (drawn) => ['unhealthy', service(drawn), { output: containing('404') }],
  'bind-source': (drawn) => [
    'task-rejected',
    service(drawn),
    { reason: 'bind-source', node: drawn(/the new one, (node\d)/g)[0], error: containing('/srv/uploads') },
  ],
  'volume-left-behind': () => ['volume-left-behind', 'db', { volume: 'data', from: 'node2', to: 'node3' }],
  'advertise-address': (drawn) => ['address-unreachable', 'node1', { address: drawn(/--advertise-addr (\S+)/g)[0] }],
  'data-port-closed': (drawn) => ['vxlan-blocked', struck(drawn)[0], {}],
  'mtu-mismatch': (drawn) => ['mtu-mismatch', struck(drawn)[0], { mtu: 1400, needed: 1500 }],
  'idle-timeout': (drawn) => ['idle-timeout', service(drawn), { target: 'db', idleSeconds: 960 }],
  'subnet-overlap': () => ['subnet-overlap', 'back', { subnet: '192.168.99.0/24' }],
  'immutable-config': () => ['command-refused', 'node1', { command: 'docker stack deploy', reason: 'immutable' }],
};

async function expectAnswer(incident: Incident): Promise<void> {
  const { kind, setup = [], falseLead } = incident;
  const text = [...setup.filter((move) => !falseLead?.setup.includes(move)), incident.about].join('\n');
  const [code, name, figures] = ANSWERS[kind]((pattern) => [...text.matchAll(pattern)].map(([, match]) => match));
  const player = await LessonPlayer.begin(incident);
  // This fault shows only when the stack is deployed again, as the incident's clue says.
  if (kind === 'immutable-config') await player.play(parseMove(setup.findLast((move) => move.includes('deploy'))));
  const { world } = player;
  const { findings } = diagnose(world, world.snapshot());
  expect(findings[0], findings.map(({ id }) => id).join('\n')).toMatchObject({ code, subject: { name }, figures });
}

test('every kind of incident has an answer', () => {
  expect(Object.keys(ANSWERS).sort()).toEqual([...incidentKinds()].sort());
});

describe.each(Object.keys(ANSWERS))('the top finding of %s', (kind) => {
  test.for([3, 8])('names the fault of number %i', (number) => expectAnswer(plainIncident(kind, number)));
  test.for(drawnIncidents(kind))('names the fault of $id, and not its false lead', expectAnswer);
});
