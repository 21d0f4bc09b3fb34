import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { expect, onTestFinished, test, vi } from 'vitest';
import { localPlatform } from '../library/local-session.ts';
import { gradeFolder } from './grade-folder.ts';

const SAMPLES = 'src/testing/testdata/saved-results';

test('a run that outlasts --max-seconds is reported in its row', async () => {
  let wall = 0;
  const clock = vi.spyOn(localPlatform, 'wallNow').mockImplementation(() => (wall += 1000));
  onTestFinished(() => clock.mockRestore());
  const options = { assignment: `${SAMPLES}/assignment.md`, paths: [`${SAMPLES}/results`], course: '', maxSeconds: 1 };
  const { roster } = await gradeFolder(options, () => {});
  expect(roster.rows.flatMap(({ remarks }) => remarks)).toContainEqual({
    level: 'warning',
    text: 'The replay was stopped after 1 s, so this run has not been graded.',
  });
});

test('the files in a zip are graded, and a damaged zip is rejected', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'grade-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const result = { ...JSON.parse(readFileSync(`${SAMPLES}/results/student-01.json`, 'utf8')), items: {} };
  const zip = zipSync({ 'Zoë/r.json': strToU8(JSON.stringify(result)), 'Li/essay.txt': strToU8('Hello') });
  writeFileSync(join(folder, 'all.zip'), zip);
  writeFileSync(join(folder, 'cut.zip'), zip.slice(0, 50));
  const { roster } = await gradeFolder(
    { assignment: `${SAMPLES}/assignment.md`, paths: [folder], course: '' },
    () => {},
  );
  expect(roster.rows.map(({ file }) => file)).toEqual(['all.zip/Zoë/r.json']);
  expect(roster.rejected).toEqual([
    { file: 'all.zip/Li/essay.txt', reason: 'This is not a result file.' },
    { file: 'cut.zip', reason: 'This zip is damaged or incomplete.' },
  ]);
});
