/**
 * Counts the stack files that run when imported: `node src/tooling/run.mjs src/testing/conformance/stacks/main.ts FILE...`
 *
 * Each file is imported alone, even if it is one part of a larger stack. It counts if every service has its tasks, or has
 * finished, after three virtual minutes and keeps them for two more.
 *
 * The files behind the figures in docs/your-stack.md, at most 15 from each repository, were found by the repositories' names
 * and by paths such as `stacks/traefik.yml`. A hash of its name assigned each repository to this set or to development before
 * any file was run, and only a file's first import in each way counts. The files differ in content, have a `deploy:` key and
 * an image for every service, and pass `docker stack config` 28.2.2 (8 only with made-up variables or empty env files).
 *
 * Four of the six that did not run would fail on a new Linux swarm too, as would the eight that need an override. That is
 * model-labelled from the files, without deploying them.
 */
import { readFileSync } from 'node:fs';
import { readStackFiles } from '../../../node/library/read-stack-files.ts';
import type { ImportRequest } from '../../../protocol/import.ts';
import { whyNotRunning } from './why-not-running.ts';

const WAYS: Readonly<Record<string, (path: string) => ImportRequest>> = {
  'with the files beside it': (path) => readStackFiles(path),
  'without overrides': (path) => ({ ...readStackFiles(path), asWritten: true }),
  pasted: (path) => ({ text: readFileSync(path, 'utf8') }),
};

const paths = process.argv.slice(2);
const totals: string[] = [];
for (const [way, read] of Object.entries(WAYS)) {
  let running = 0;
  for (const path of paths) {
    const cause = await Promise.resolve(path).then(read).then(whyNotRunning).catch(String);
    if (cause === null) running++;
    else console.log(`${path}, ${way}: ${cause.replaceAll('\n', ' ')}`);
  }
  totals.push(`${way}: ${running} of ${paths.length} run`);
}
console.log(totals.join('\n'));
