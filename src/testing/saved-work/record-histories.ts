/** Writes samples in the current format: `node src/tooling/run.mjs src/testing/saved-work/record-histories.ts FILE`. */
import { writeFileSync } from 'node:fs';
import { type HistorySample, histories, recordHistory } from './histories.ts';
import { connect } from './page-calls.ts';

const [file] = process.argv.slice(2);
if (!file) throw new Error('Name the file to write.');
const samples: HistorySample[] = [];
for (const history of histories) samples.push(await recordHistory(connect(), history));
// Samples stand for what users have saved, so an existing file is never replaced.
writeFileSync(file, `${JSON.stringify(samples, null, 2)}\n`, { flag: 'wx' });
// The sessions' message channels would keep the process alive.
process.exit(0);
