/**
 * `npm run -s both-ways [SCENE...]` runs scenarios through the real docker client and through ours, and prints the
 * differences.
 */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { playScenario } from './compare-clients.ts';
import { missingForClient } from './real-client.ts';
import { parseScenario } from './scenario.ts';

async function report(files: readonly string[]): Promise<void> {
  const missing = missingForClient();
  if (missing !== null) {
    console.log(missing);
    return;
  }
  let [lines, different] = [0, 0];
  for (const file of files) {
    const result = await playScenario(parseScenario(basename(file, '.txt'), readFileSync(file, 'utf8')));
    lines += result.lines;
    different += result.differences.length;
    for (const { scenario, line, command, why } of result.differences)
      console.log(`${scenario}:${line}: ${command}\n  ${why}\n`);
  }
  console.log(`${lines} lines, ${different} differ`);
}

await report(process.argv.slice(2));
