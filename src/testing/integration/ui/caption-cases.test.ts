// @module-tag slow
/** Plays beginners' slips and reported troubles, and reads the caption after each. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';

const cases = ['beginners', 'troubles', 'surprises', 'reasons'].flatMap((name) =>
  JSON.parse(readFileSync(new URL(`../../testdata/captions/${name}.json`, import.meta.url), 'utf8')),
);

test.each(cases)('$id', async ({ start, page, files = {}, steps }) => {
  const reader = await CaptionReader.of(
    scenarioNamed(start ?? new URLSearchParams(page).get('start') ?? 'first-swarm'),
    page?.includes('visitors') ? 'visitors 2' : 'clients 2',
    'wait 1',
  );
  const { runner } = reader.player.sandbox;
  for (const [name, text] of Object.entries(files)) {
    if (name.includes('/')) await runner.run('node1', `mkdir -p $(dirname ${name})`, 120, 60);
    runner.host('node1').files.write(`/home/docker/${name}`, text);
  }
  for (const step of steps) {
    if (step.wait) await reader.player.pass(step.wait);
    else if (step.fault) await reader.play(`!${step.fault.flat().join(' ')}`);
    else if (step.caption) {
      expect(reader.caption).toMatch(new RegExp(step.caption.expect, 'is'));
      if (step.caption.reject) expect(reader.caption).not.toMatch(new RegExp(step.caption.reject, 'is'));
    } else {
      const { exit, screen } = await runner.run(step.on, step.run, 120, 60);
      if ('exit' in step) expect(exit).toBe(step.exit);
      if (step.reject) expect(screen.join('\n')).not.toMatch(new RegExp(step.reject, 'ms'));
      if (step.expect) expect(screen.join('\n')).toMatch(new RegExp(step.expect, 'ms'));
    }
  }
});
