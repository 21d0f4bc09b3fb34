/**
 * `npm run bench [NAME...]` measures the engine and the page, and prints medians of several runs next to the
 * targets and reference figures. Results vary with the machine, so compare only figures that were measured together.
 */

import { cpus } from 'node:os';
import { browser } from './browser.ts';
import { busyClusters } from './busy-clusters.ts';
import { calibration } from './calibration.ts';
import { checkpoints } from './checkpoints.ts';
import { commandsSection } from './commands.ts';
import { databaseClients } from './database-clients.ts';
import { deploying } from './deploying.ts';
import { dragging } from './dragging.ts';
import { drawing } from './drawing/drawing.ts';
import { editorMarks } from './editor-marks.ts';
import { elections } from './elections.ts';
import { checklist, failureTest } from './failure-test.ts';
import { features } from './features/features.ts';
import { ownApplication } from './features/own-application.ts';
import { atRest, firstScreen } from './first-screen/first-screen.ts';
import { lessonPage } from './first-screen/lesson-page.ts';
import { links } from './first-screen/links.ts';
import { grading } from './grading.ts';
import { heap } from './heap.ts';
import { hostileInput } from './hostile-input.ts';
import { largeClusters, mixedClusters } from './large-clusters/large-clusters.ts';
import { largePlaying } from './large-clusters/playing.ts';
import { load } from './load.ts';
import { type Measurement, reaches, report, reportRow, type Section } from './measurement.ts';
import { opening } from './opening.ts';
import { ownCode } from './own-code.ts';
import { placement } from './placement.ts';
import { projectFolder } from './project-folder.ts';
import { proposals } from './proposals.ts';
import { release } from './release.ts';
import { reopening } from './reopening.ts';
import { requests } from './requests.ts';
import { seeking } from './seeking.ts';
import { sheets } from './sheets.ts';
import { snapshots } from './snapshots.ts';
import { start } from './start.ts';
import { tabMemory } from './tab-memory.ts';
import { virtualTime } from './virtual-time.ts';
import { visitors } from './visitors.ts';
import { watching } from './watching/watching.ts';
import { whatIf } from './what-if.ts';

// The heap section runs early, while the heap holds little else.
const sections: readonly Section[] = [
  calibration,
  heap,
  virtualTime,
  placement,
  proposals,
  snapshots,
  checkpoints,
  seeking,
  requests,
  reopening,
  visitors,
  load,
  opening,
  commandsSection,
  deploying,
  hostileInput,
  failureTest,
  checklist,
  whatIf,
  ownCode,
  editorMarks,
  databaseClients,
  features,
  ownApplication,
  elections,
  grading,
  start,
  firstScreen,
  atRest,
  lessonPage,
  links,
  release,
  dragging,
  sheets,
  projectFolder,
  browser,
  tabMemory,
  largeClusters,
  mixedClusters,
  largePlaying,
  busyClusters,
  ...drawing,
  watching,
];

const args = process.argv.slice(2);
const only = args[0] === '--only' ? args.slice(1) : args;
const chosen = sections.filter(({ name }) => args.length === 0 || only.includes(name));
if (chosen.length === 0) {
  console.error(`usage: npm run bench [${sections.map(({ name }) => name).join('|')} ...]`);
  process.exit(2);
}

console.log(`Node.js ${process.version}, ${cpus().length} cores (${cpus()[0]?.model ?? 'unknown'})`);
const all: Measurement[] = [];
for (const section of chosen) {
  const measurements = await section.run();
  if (Array.isArray(measurements)) {
    console.log(report(section.title, measurements));
    all.push(...measurements);
    continue;
  }
  console.log(`\n${section.title}`);
  for await (const measurement of measurements) {
    console.log(reportRow(measurement));
    all.push(measurement);
  }
}
const aimed = all.filter((measurement) => reaches(measurement) !== null);
console.log(`\n${aimed.filter(reaches).length} of ${aimed.length} aims reached`);
