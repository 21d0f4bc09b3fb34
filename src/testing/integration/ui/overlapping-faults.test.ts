// @module-tag slow
/** Breaks two or three things at once, and checks the caption that the page would show in every second that follows. */

import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { parseMove } from '../../../course/format/move.ts';
import { countsOf } from '../../../diagnosis/assessment/assess.ts';
import { showsProblemCount } from '../../../ui/features/caption/caption-controls.ts';
import { captionOf } from '../../../ui/features/caption/caption-text.ts';
import { seeds } from '../../fixtures/seeds.ts';
import { CaptionReader, READER } from '../../fixtures/ui/caption-reader.ts';
import { planOf } from '../../fixtures/ui/overlapping-faults.ts';
import { NarrationChecker } from '../../invariants/narration/narration-checker.ts';

/** Returns true while the node is away or behind a firewall, or the service has fewer working containers than it wants. */
function isUnresolved(subject, snapshot) {
  const { machines, nodes, services } = snapshot;
  const machine = machines.find(({ name }) => name === subject);
  const isDown = nodes.some((node) => node.machine === subject && node.state === 'down');
  if (machine) return !machine.power || !machine.cable || machine.closedPorts.length > 0 || isDown;
  const service = services.find(({ name }) => name === subject);
  return service !== undefined && countsOf(snapshot, service).count < service.desired;
}

/** The caption names it or counts its kind, or the count of problems beside the caption stands for it. */
function isCovered(subject, caption, { findings }) {
  const text = [caption.lead, caption.rest, caption.remark].join(' ');
  if (new RegExp(`\\b${subject}\\b|\\d+ (nodes|services|more)`).test(text)) return true;
  const own = findings.filter((one) => one.subject.name === subject || one.figures.disconnected === subject);
  if (showsProblemCount(findings, caption.told, Boolean(caption.why)) && own.length > 0) return true;
  // The story of a lost quorum speaks of the managers as a whole, and of what that means for every task.
  return Boolean(caption.story?.steps.includes('quorum-lost')) && own.every(({ id }) => caption.told.includes(id));
}

test.each(seeds(8))('seed %i: the caption omits no fault, and its causes are in the trace', async (seed) => {
  const { scenario, gaps, next } = planOf(seed);
  const reader = await CaptionReader.of(scenarioNamed(scenario));
  const { player } = reader;
  const checker = new NarrationChecker(player.world);
  await player.play(parseMove('visitors 2'));
  await player.pass(20);
  const faults = [];
  const omissions = new Set();
  for (const gap of gaps) {
    faults.push(next(player.world.snapshot()));
    await player.play(parseMove(faults.at(-1).move));
    for (let left = gap; left > 0; left--) {
      await player.pass(Math.min(left, 1));
      checker.look();
      const snapshot = { ...player.world.snapshot(), ...reader.verdict };
      const caption = captionOf(snapshot, READER);
      const open = faults.filter(({ subject }) => isUnresolved(subject, snapshot));
      for (const { subject } of open.length > 1 ? open : [])
        if (!isCovered(subject, caption, snapshot)) omissions.add(`${subject}: ${caption.lead} ${caption.rest}`);
    }
  }
  expect([...omissions], faults.map(({ move }) => move).join('; ')).toEqual([]);
});
