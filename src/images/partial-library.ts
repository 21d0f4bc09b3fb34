/**
 * Assembles the `ImageLibrary`, through which the engine asks what an image contains and which program it runs. It is
 * partial because it has only the programs that `program-registry.ts` has loaded so far.
 */

import { behaviourOf } from '../docker/behaviour/labels.ts';
import type { ImageLibrary } from '../engine/runtime/image-library.ts';
import type { Program } from '../engine/runtime/program.ts';
import { memoryDemandOf, memoryHog } from './busybox/memory-hog.ts';
import { lacksAccount } from './catalogue/accounts.ts';
import { isUsersOwn } from './catalogue/example-images.ts';
import { findProgram } from './catalogue/find-program.ts';
import { filesOfImage } from './catalogue/image-files.ts';
import { memoryNeedOf } from './catalogue/memory-need.ts';
import { knownRepositories, metadataOf } from './catalogue/metadata.ts';
import { mayBePublic } from './catalogue/official-names.ts';
import { platformsOf } from './catalogue/platforms.ts';
import { contentOf, isPublished } from './catalogue/published.ts';
import { finishesOn, followsExpose, keepAliveOf, routesOf, runsRegistry, upstreamsOf } from './connections.ts';
import { withDefinedBehaviour } from './defined-program.ts';
import { exampleRequests } from './examples/example-requests.ts';
import { visitsOf } from './examples/visits.ts';
import { excusesCheck, noteOnCheck } from './excused-checks.ts';
import { imitationOf } from './imitation.ts';
import { addressFacts } from './inference/address-facts.ts';
import { inferWiring } from './inference/infer-wiring.ts';
import { isRegistryImage } from './kinds/image-kind.ts';
import {
  hasShellInFront,
  heldBy,
  lockOf,
  MAIN_SHELL,
  ownPageOf,
  recordsOf,
  runsOwnCode,
  runsServer,
  runsStandIn,
} from './launch.ts';
import { loadedBuilder, programNamed, unreplicatedData } from './program-registry.ts';
import { programFor, startsNodePrompt } from './programs.ts';
import { definedFailures, definesFailures } from './servers/defined-failures.ts';
import { dataIn, ignoresFile, isDataFile, recordsIn } from './servers/stored-data.ts';

export const imageLibrary: ImageLibrary = {
  repositories: knownRepositories(),
  isWellKnown: (repository) => metadataOf(repository) !== undefined,
  isUsersOwn,
  isPublished,
  isRegistryImage,
  mayBePublic,
  contentOf,
  platformsOf,
  filesOf: filesOfImage,
  lacksAccount,
  unreplicatedData,
  addressFacts,
  programNamed,
  mainProcess(place) {
    const { config, image } = place;
    const usual = programFor(image, config.entrypoint, config.command, config.mounts, (word) =>
      findProgram(place, word),
    );
    const isPrompt =
      startsNodePrompt(image, usual.argv) &&
      !place.earlier.includes('standInCode') &&
      !behaviourOf(config.labels).stand_in;
    const chosen = isPrompt ? { program: programNamed(MAIN_SHELL), argv: ['sh'] } : usual;
    const main = withDefinedBehaviour(chosen, config, image);
    return memoryDemandOf(main.argv) ? { ...main, program: memoryHog as Program } : main;
  },
  companion: ({ labels }) => (definesFailures(labels) ? (definedFailures as Program) : null),
  get commandProgram() {
    return programNamed('shell');
  },
  runStep: (...step) => loadedBuilder().runStep(...step),
  knowsFile: (image, path) => loadedBuilder().knowsFile(image, path),
  explainStandIn: (context, argv) => loadedBuilder().explainStandIn(context, argv),
  buildNotes: (context) => loadedBuilder().buildNotes(context),
  get buildProgram() {
    return programNamed('script');
  },
  memoryNeed: (config, image, main) => memoryNeedOf(config, image, !main || runsServer(main)),
  imitationOf: (image, { name }) => imitationOf(image, [MAIN_SHELL, 'wait-for-it'].includes(name) ? 'shell' : 'server'),
  runsStandIn,
  followsExpose,
  runsRegistry,
  ownPageOf,
  runsOwnCode,
  hasShellInFront,
  finishesOn,
  keepAliveOf,
  routesOf,
  upstreamsOf,
  excusesCheck,
  noteOnCheck,
  dataIn,
  heldBy,
  recordsOf,
  lockOf,
  recordsIn,
  ignoresFile,
  isDataFile,
  visitsOf,
  inferWiring,
  exampleRequests,
};
