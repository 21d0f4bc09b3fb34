// @module-tag slow
/** Brings about each wait and decision, checks the length of its words, and runs the command that its setting offers. */

import { expect, test } from 'vitest';
import { decisionText } from '../../../diagnosis/words/decision-text.ts';
import { findingTextFor, type ReasonText } from '../../../diagnosis/words/reason-text.ts';
import { waitText } from '../../../diagnosis/words/wait-text.ts';
import { createSwarm, type Swarm } from '../../../node/library/index.ts';
import type { Setting } from '../../../protocol/settings.ts';
import { faultOfForm } from '../../fixtures/ui/brevity.ts';
import { create, DECISIONS, type Move, SLEEPER, update, WAITS } from './wait-and-decision-cases.ts';

async function play(moves: readonly Move[], start = '1+2'): Promise<Swarm> {
  const swarm = await createSwarm({ start });
  for (const move of moves) {
    if (typeof move === 'number') await swarm.time.advance(move);
    else if (move.startsWith('!')) await swarm.fault('power-off', move.slice(1));
    else expect(await swarm.run('node1', move)).toMatchObject({ exit: 0 });
  }
  return swarm;
}

async function expectSetting(swarm: Swarm, setting: Setting | null | undefined, text: string | null): Promise<void> {
  expect(setting && `${setting.name} ${setting.value}`.trim()).toBe(text);
  if (!setting?.command) return;
  const inspect = `docker service inspect -f '{{json .Spec}}' app; docker node inspect -f '{{json .Spec}}' node2; docker info | grep -E 'Heartbeat Period|Retention'; docker ps -q -f name=box`;
  const before = await swarm.run('node1', inspect);
  expect(await swarm.run('node1', setting.command.replace('service update', '$& -d'))).toMatchObject({ exit: 0 });
  expect((await swarm.run('node1', inspect)).screen).not.toBe(before.screen);
}

function expectBrief(text: ReasonText, setting: Setting | null): void {
  const { symptom, cause } = findingTextFor(text, setting);
  expect(faultOfForm({ lead: symptom, rest: cause })).toBeNull();
}

test.each(Object.entries(WAITS))('waits for %s', async (reason, [moves, setting, seconds]) => {
  const swarm = await play(moves);
  const wait = (await swarm.snapshot()).waits?.find((one) => one.reason === reason);
  expect(wait).toBeDefined();
  const { since, until } = wait!;
  if (seconds === null) expect(until).toBeNull();
  else expect(Math.abs((until! - since) / 1e6 - seconds)).toBeLessThan(2);
  expectBrief(waitText(wait!), wait!.setting);
  await expectSetting(swarm, wait?.setting, setting);
});

test.each(Object.entries(DECISIONS))('decides %s', async (outcome, [moves, setting, defeats]) => {
  const swarm = await play(moves);
  const decision = (await swarm.snapshot()).decisions?.find((one) => one.outcome === outcome);
  expect(decision).toBeDefined();
  expect(decision?.defeats).toBe(defeats);
  expectBrief(decisionText(decision!), decision!.setting);
  await expectSetting(swarm, decision?.setting, setting);
});

test('a decision that Raft never commits is not reported', async () => {
  const swarm = await play([create(SLEEPER), 5, update('')], 'first-swarm');
  const before = (await swarm.snapshot()).decisions;
  await swarm.fault('cable-cut', 'node1');
  await swarm.run('node1', 'docker service update -d app >/dev/null 2>&1 &');
  await swarm.time.advance(3);
  expect((await swarm.snapshot()).decisions).toEqual(before);
});
