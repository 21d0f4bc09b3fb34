/** Adds the remaining programs to the registry when it is imported. */

import type { Program } from '../engine/runtime/program.ts';
import { wrongPlatform } from '../engine/runtime/wrong-platform.ts';
import { runBuildStep } from './busybox/build-step.ts';
import { isExecutable } from './busybox/dispatch.ts';
import { busyboxHttpd } from './busybox/httpd.ts';
import { memoryHog } from './busybox/memory-hog.ts';
import { script } from './busybox/script.ts';
import { waitingProgram } from './busybox/wait-for-it.ts';
import { BuildKnowledge } from './catalogue/build-knowledge.ts';
import { unreplicatedDataOf } from './catalogue/unreplicated-data.ts';
import { mysql, postgres } from './databases.ts';
import { slowStart } from './defined-program.ts';
import { blog } from './examples/blog.ts';
import { demoCustomers, demoInvoices, demoProducts } from './examples/demo-api.ts';
import { demoGateway } from './examples/demo-gateway.ts';
import { demoWebapp } from './examples/demo-webapp.ts';
import { hitCounter } from './examples/hit-counter.ts';
import { visualizer } from './examples/visualizer.ts';
import { result, vote, worker } from './examples/voting-app.ts';
import { executeNote } from './execute-note.ts';
import { launching } from './launch.ts';
import { node } from './node/node-program.ts';
import { installPackages } from './node/packages.ts';
import { ownPage } from './own-page/own-page.ts';
import { addPrograms, programNamed } from './program-registry.ts';
import { launches, programFor } from './programs.ts';
import { haproxy } from './proxies/haproxy/haproxy.ts';
import { traefik } from './proxies/traefik/traefik.ts';
import { redis } from './redis/redis.ts';
import { definedApplication } from './servers/defined-application.ts';
import { definedFailures } from './servers/defined-failures.ts';
import { drupal } from './servers/drupal.ts';
import { fileServer } from './servers/file-server.ts';
import { hello } from './servers/hello.ts';
import { registry } from './servers/registry-server.ts';
import { standIn } from './servers/stand-in.ts';
import { elasticsearch, httpd, whoami } from './servers/web.ts';
import { wordpress } from './servers/wordpress.ts';
import { standInNote } from './stand-in-note.ts';
import { explainStandIn } from './stand-in-reason.ts';

const catalogue = { ...launches, install: installPackages };

const PROGRAMS: readonly Program[] = [
  blog,
  busyboxHttpd,
  definedApplication,
  definedFailures,
  demoCustomers,
  demoGateway,
  demoInvoices,
  demoProducts,
  demoWebapp,
  drupal,
  elasticsearch,
  fileServer,
  hello,
  hitCounter,
  httpd,
  mysql,
  launching(script, catalogue, true),
  launching(script, catalogue, false),
  standIn,
  node,
  ownPage,
  postgres,
  haproxy,
  traefik,
  redis,
  registry,
  result,
  slowStart,
  script,
  visualizer,
  vote,
  waitingProgram({ named: programNamed, forImage: (image) => programFor(image, [], []) }),
  whoami,
  wordpress,
  worker,
  wrongPlatform,
  memoryHog,
] as readonly Program[];

addPrograms(PROGRAMS, isExecutable, unreplicatedDataOf, {
  runStep: runBuildStep,
  buildNotes: (context) => (executeNote(context.image) ?? '') + (standInNote(context) ?? ''),
  explainStandIn,
  knowsFile: (image, path) => new BuildKnowledge(image).knowsFile(path),
});
