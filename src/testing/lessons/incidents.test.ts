/** Every kind of incident can be found with its commands, is hidden by the mask, and is fixed by its solution and not by waiting. */
import { describe, expect, test, vi } from 'vitest';
import { causes } from '../../content/lessons/incidents/causes.ts';
import {
  incident,
  incidentKinds,
  incidentOf,
  incidentOfDay,
  incidentWithId,
} from '../../content/lessons/incidents/incident.ts';
import { maskSnapshot } from '../../content/lessons/incidents/mask.ts';
import { pointsFor } from '../../content/lessons/incidents/points.ts';
import { solutionOf } from '../../content/lessons/lesson.ts';
import { LessonPlayer } from '../fixtures/lesson-player.ts';

vi.setConfig({ testTimeout: 60_000 });

const REPAIR_SECONDS = 90;

/** The traces that the faults leave in a snapshot, as JSON. */
const TRACES =
  /"(power|cable)":false|"stopped"|drain|4789|"mtu"|"desired":0|"host"|pending|rejected|failed|starting|paused|unfit|nginx-missing|arm64|"exitCode":\d|\/srv|volume|page-v1|\.0\/24|"10\.\d+\.0\.1|leaderless|no suitable/i;

async function play(kind, number, idleSeconds) {
  const lesson = incidentOf(kind, number);
  const repair = lesson.steps[1];
  const player = await LessonPlayer.begin(lesson);
  expect(JSON.stringify(maskSnapshot(player.world.snapshot()))).not.toMatch(TRACES);

  player.watch(repair);
  for (const [host, command, output] of lesson.findings) {
    const start = player.log.length + 1;
    await player.play({ kind: 'command', host, command });
    expect(player.log.slice(start).join(' ').replace(/\s+/g, ' '), command).toContain(output);
  }
  expect(await player.passUntilDone(idleSeconds), 'fixed by waiting').toBe(false);

  for (const move of solutionOf(repair)) await player.play(move);
  expect(await player.passUntilDone(REPAIR_SECONDS), player.log.slice(-30).join('\n')).toBe(true);
}

describe.each(incidentKinds())('%s', (kind) => {
  test('is hidden, found and fixed', () => play(kind, 3, 20));
  test.for([8, 77, 4711])('is hidden, found and fixed as number %i', { tags: ['long'] }, (number) =>
    play(kind, number, 60),
  );
});

test('restarting the client does not fix the idle timeout', { tags: ['long'] }, async () => {
  const lesson = incidentOf('idle-timeout', 3);
  const player = await LessonPlayer.begin(lesson);
  const { name } = player.world.snapshot().services.find((service) => service.name !== 'db');
  player.watch(lesson.steps[1]);
  await player.play({ kind: 'command', host: 'node1', command: `docker service update --force ${name}` });
  expect(await player.passUntilDone(1100)).toBe(false);
});

test('the same number gives the same incident, and each day has its own', () => {
  expect(incident(4711)).toEqual(incident(4711));
  expect(incidentOfDay(Date.UTC(2026, 0, 1, 3))).toBe(incidentOfDay(Date.UTC(2026, 0, 1, 22)));
  expect(incidentOfDay(Date.UTC(2026, 0, 1))).not.toBe(incidentOfDay(Date.UTC(2026, 0, 2)));
});

test('every kind is drawn, and every cause is the answer to some incident', () => {
  const drawn = Array.from({ length: 400 }, (_, number) => incident(number));
  expect(new Set(drawn.map(({ id }) => id.replace(/^incident-\d+-/, '')))).toEqual(new Set(incidentKinds()));
  expect(new Set(drawn.map((one) => one.causes[0]))).toEqual(new Set(Object.keys(causes)));
});

test('the ids of the first release still open', () => {
  const released =
    'scaled-to-zero machine-off label-missing bad-image drained not-refilled crash-loop too-large never-healthy host-ports data-port-closed quorum-lost volume-left-behind';
  for (const id of released.split(' ').map((kind) => `incident-8-${kind}`)) expect(incidentWithId(id)?.id).toBe(id);
  expect(incidentWithId('incident-8-unknown')).toBeUndefined();
});

test('time and wrong guesses cost points, down to a tenth', () => {
  expect([pointsFor(2, 30), pointsFor(2, 360), pointsFor(2, 30, 1), pointsFor(2, 30, 9)]).toEqual([200, 100, 160, 20]);
});

test('the commands in the last hint restore the backup', async () => {
  const lesson = incidentOf('backup-restore', 3);
  const repair = lesson.steps[1];
  const player = await LessonPlayer.begin(lesson);
  player.watch(repair);
  for (const [, command] of repair.clues.at(-1).matchAll(/`(.+?)`/g))
    await player.play({ kind: 'command', host: 'node1', command });
  expect(await player.passUntilDone(REPAIR_SECONDS)).toBe(true);
});
