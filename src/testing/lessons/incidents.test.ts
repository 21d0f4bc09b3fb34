// @module-tag slow
/**
 * Every kind of incident can be found with its commands and is hidden by the mask. Its solution fixes it, and neither
 * waiting nor any of its wrong solutions does.
 */
import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { plainText, textsOf } from '../../course/format/blocks.ts';
import { solutionOf } from '../../course/format/lesson.ts';
import { causes } from '../../course/incidents/causes.ts';
import { falseLeads } from '../../course/incidents/false-leads.ts';
import {
  INCIDENT_STEPS,
  incident,
  incidentKinds,
  incidentOfDay,
  incidentWithId,
  plainIncident,
} from '../../course/incidents/incident.ts';
import { maskSnapshot } from '../../course/incidents/mask.ts';
import { hintCost, pointsFor } from '../../course/incidents/points.ts';
import { drawnIncidents, reviewSince } from '../fixtures/incidents.ts';
import { LessonPlayer } from '../fixtures/lesson-player.ts';
import { tryWrongSolutions } from './solve.ts';

const IDLE_SECONDS = 60;
const REPAIR_SECONDS = 90;

/** The traces that the faults leave in a snapshot, as JSON. */
const TRACES =
  /"(power|cable)":false|"stopped"|drain|4789|"mtu"|"desired":0|"host"|pending|rejected|failed|starting|paused|unfit|nginx-missing|arm64|"exitCode":\d|\/srv|volume|page-v1|\.0\/24|"10\.\d+\.0\.1|leaderless|no suitable/i;

const textOf = (step) => step.blocks.flatMap(textsOf).map(plainText).join(' ');

async function play(lesson) {
  const repair = lesson.steps[INCIDENT_STEPS.repair];
  const player = await LessonPlayer.begin(lesson);
  expect(JSON.stringify(maskSnapshot(player.world.snapshot()))).not.toMatch(TRACES);
  const before = player.world.inventory();

  player.watch(repair);
  for (const [host, command, output] of [...lesson.findings, ...(lesson.falseLead ? [lesson.falseLead.finding] : [])]) {
    const start = player.log.length + 1;
    await player.play({ kind: 'command', host, command });
    expect(player.log.slice(start).join(' ').replace(/\s+/g, ' '), command).toContain(output);
  }
  expect(await player.passUntilDone(IDLE_SECONDS), 'fixed by waiting').toBe(false);
  expect(reviewSince(before, lesson, player).items, 'the diagnosis is no change').toEqual([]);

  for (const move of solutionOf(repair)) await player.play(move);
  const isDone = await player.passUntilDone(REPAIR_SECONDS);
  expect(isDone, [...player.log.slice(-30), ...player.state.seen].join('\n')).toBe(true);
  const { result, items } = reviewSince(before, lesson, player);
  expect(items.filter(({ is }) => is !== 'fix' && is !== 'step')).toEqual([]);
  expect(result).toBe('removed');
}

async function playWrong(lesson) {
  const { problem, log } = await tryWrongSolutions(lesson);
  expect(problem, log.slice(-30).join('\n')).toBeNull();
}

describe.each(incidentKinds())('%s', (kind) => {
  const [first] = drawnIncidents(kind);
  test('is hidden, found and fixed', () => play(first));
  test('has at least two wrong solutions', () =>
    expect(first.steps[INCIDENT_STEPS.repair].wrong.length).toBeGreaterThan(1));
  test('is not fixed by a wrong solution, and says why', () => playWrong(first));
});

test('restarting the client does not fix the idle timeout', async () => {
  const lesson = plainIncident('idle-timeout', 3);
  const player = await LessonPlayer.begin(lesson);
  const { name } = player.world.snapshot().services.find((service) => service.name !== 'db');
  player.watch(lesson.steps[1]);
  await player.play({ kind: 'command', host: 'node1', command: `docker service update --force ${name}` });
  expect(await player.passUntilDone(1100)).toBe(false);
});

const drawn = Array.from({ length: 400 }, (_, number) => incident(number));

test('the same number gives the same incident, and each day has its own', () => {
  expect(JSON.stringify(incident(4711))).toBe(JSON.stringify(incident(4711)));
  expect(incidentOfDay(Date.UTC(2026, 0, 1, 3))).toBe(incidentOfDay(Date.UTC(2026, 0, 1, 22)));
  expect(incidentOfDay(Date.UTC(2026, 0, 1))).not.toBe(incidentOfDay(Date.UTC(2026, 0, 2)));
});

test('every kind is drawn, and every cause is the answer to some incident', () => {
  expect(new Set(drawn.map(({ kind }) => kind))).toEqual(new Set(incidentKinds()));
  expect(new Set(drawn.map((one) => one.causes[0]))).toEqual(new Set(Object.keys(causes)));
});

describe('a false lead', () => {
  test.for(Object.values(falseLeads).map((lead) => lead('node1').cause))(
    'that suggests %s is hidden and found',
    (cause) => play(drawn.find(({ falseLead }) => falseLead?.cause === cause)),
  );

  test('comes with the two higher levels only, and every one is used', () => {
    for (const { level, falseLead } of drawn) expect(falseLead !== null).toBe(level > 1);
    const used = new Set(drawn.flatMap(({ falseLead }) => falseLead?.cause ?? []));
    expect(used).toEqual(new Set(Object.values(falseLeads).map((lead) => lead('node1').cause)));
  });

  test('never suggests a true cause, and the debrief names it', () => {
    for (const { falseLead, causes: right, steps } of drawn.filter(({ level }) => level > 1)) {
      expect(right).not.toContain(falseLead.cause);
      expect(textOf(steps[INCIDENT_STEPS.debrief])).toContain(falseLead.explanation.replaceAll('`', ''));
    }
  });
});

describe('a link', () => {
  test('names no fault, and opens the same incident', () => {
    const plain = incidentKinds().map((kind) => plainIncident(kind, 8));
    for (const one of [...drawn.slice(0, 40), ...[1, 2, 3].map((level) => incident(8, level)), ...plain]) {
      expect(one.id).toMatch(/^incident-\d+(-(easy|medium|hard|\d+))?$/);
      expect([one.title, one.start.title]).toEqual(Array(2).fill(expect.stringMatching(/^Troubleshooting \d+$/)));
      expect(JSON.stringify(incidentWithId(one.id))).toBe(JSON.stringify(one));
    }
  });

  test('keeps its kind', () => {
    const ids = ['incident-4711', 'incident-6-easy', 'incident-7-medium', 'incident-9-hard', 'incident-3-20'];
    expect(ids.map((id) => incidentWithId(id).kind)).toMatchInlineSnapshot(`
      [
        "never-healthy",
        "machine-off",
        "drained",
        "data-port-closed",
        "data-port-closed",
      ]
    `);
  });

  test('that names the kind gives the cluster and the fault that it always gave', () => {
    const ids = incidentKinds().flatMap((kind) => [1, 8, 4711].map((number) => `incident-${number}-${kind}`));
    const found = ids.map(incidentWithId);
    expect(found.map(({ formerId }) => formerId)).toEqual(ids);
    const released = found.map(({ start, setup, causes }) => [start, setup, causes]);
    // The hash is of the released titles.
    const text = JSON.stringify(released).replaceAll('"Troubleshooting ', '"Incident ');
    expect(createHash('sha256').update(text).digest('hex')).toMatch(/^87e8ba730e7013e3/);
  });

  test.each(['incident-8-unknown', 'incident-8-0', 'incident-8-99', 'incident-', 'incident-1234567'])(
    'such as %s opens nothing',
    (id) => expect(incidentWithId(id)).toBeUndefined(),
  );
});

test('time and wrong guesses cost points, down to a tenth', () => {
  expect([pointsFor(2, 30), pointsFor(2, 360), pointsFor(2, 30, 1), pointsFor(2, 30, 9)]).toEqual([200, 100, 160, 20]);
});

test('hints cost points at the two higher levels, and both steps say so', () => {
  expect([1, 2, 3].map(hintCost)).toEqual([0, 20, 30]);
  expect([1, 2, 3].map((level) => pointsFor(level, 30, 0, 2))).toEqual([100, 160, 240]);
  expect(textOf(incident(8, 1).steps[INCIDENT_STEPS.diagnosis])).toContain('Hints are free');
  for (const step of incident(8, 3).steps.slice(0, INCIDENT_STEPS.debrief))
    expect(textOf(step)).toMatch(/hint (still )?costs 30/);
});

test('the commands in the last hint restore the backup', async () => {
  const lesson = plainIncident('backup-restore', 3);
  const repair = lesson.steps[1];
  const player = await LessonPlayer.begin(lesson);
  player.watch(repair);
  for (const [, command] of repair.clues.at(-1).matchAll(/`(.+?)`/g))
    await player.play({ kind: 'command', host: 'node1', command });
  expect(await player.passUntilDone(REPAIR_SECONDS)).toBe(true);
});
