import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { archiveOfText, tarText } from '../../../lib/tar-text.ts';
import { hasProgram, skipUnless } from '../../requirements.ts';

const archive = {
  entries: [
    { path: 'app', text: null, mode: 0o755 },
    { path: 'app/Dockerfile', text: 'FROM alpine\n', mode: 0o644 },
    { path: `app/${'long/'.repeat(40)}name`, text: 'é'.repeat(600), mode: 0o600 },
    { path: 'app/größe', text: 'x'.repeat(512), mode: 0o644 },
    { path: 'empty', text: '', mode: 0o644 },
  ],
};

it('survives a round trip', () => expect(archiveOfText(tarText(archive))).toEqual(archive));

it("can be read by the system's tar when encoded as UTF-8", (context) => {
  skipUnless(context, hasProgram('tar', /GNU tar/), 'needs GNU tar');
  const listed = spawnSync('tar', ['-tf', '-'], { input: tarText(archive), encoding: 'utf8' });
  expect(listed.stderr).toBe('');
  expect(listed.stdout.split('\n').filter((line) => line !== '')).toHaveLength(5);
  const read = spawnSync('tar', ['-xOf', '-', 'app/Dockerfile'], { input: tarText(archive), encoding: 'utf8' });
  expect(read.stdout).toBe('FROM alpine\n');
});

it.each(['', 'x'.repeat(2000), tarText(archive).slice(0, 900)])('is not recognised in other text', (text) => {
  expect(archiveOfText(text)).toBeNull();
});
