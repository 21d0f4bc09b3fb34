/** Finds out why a stand-in plays a command, and words that for the build's output and the container's log. */
import { behaviourOf } from '../docker/behaviour/labels.ts';
import type { Image } from '../engine/runtime/container.ts';
import type { ProgramContext } from '../engine/runtime/program.ts';
import { MAX_DEPENDENCY_BYTES } from '../protocol/dependencies.ts';
import type { StandInReason } from '../protocol/stand-in-reason.ts';
import { baseName } from './catalogue/image-tools.ts';
import { isPlainServer, originOf } from './catalogue/metadata.ts';
import { whyStandIn } from './node/plan.ts';

/** The commands and base images that give a language away. */
const LANGUAGES: Readonly<Record<string, RegExp>> = {
  Python: /^(python[\d.]*|pypy|flask|gunicorn|uvicorn|celery|streamlit|.*\.py)$/,
  Java: /^(java\d*|mvnw?|maven|gradlew?|.*(jdk|jre).*|eclipse-temurin|amazoncorretto|tomcat|.*\.jar)$/,
  Go: /^(go|golang)$/,
  PHP: /^(php(-fpm)?|composer|apache2-foreground)$/,
  '.NET': /^(dotnet|aspnet|.*\.dll)$/,
  Ruby: /^(ruby|rails|bundle|puma)$/,
  Rust: /^(rust|cargo)$/,
  Bun: /^bun$/,
  Deno: /^deno$/,
};

function languageOf(image: Image, argv: readonly string[]): string | undefined {
  const words = [...argv.slice(0, 1), originOf(image).repository].map(baseName);
  return words.flatMap((word) => Object.keys(LANGUAGES).filter((name) => LANGUAGES[name]!.test(word)))[0];
}

/** Takes a command that no model carries out. Returns null if Node.js runs it. */
export function standInReason(context: ProgramContext, argv: readonly string[]): StandInReason | null {
  const { image, config } = context;
  const reason = whyStandIn(context, argv);
  if (reason?.is !== 'language') return behaviourOf(config.labels).stand_in ? { is: 'defined' } : reason;
  if (!image) return { is: 'image' };
  const name = languageOf(image, argv);
  if (name) return { is: 'language', name };
  const { repository } = originOf(image);
  const hasOwnCommand = image.history?.some(({ createdBy }) => /#\(nop\) +(CMD|ENTRYPOINT) /.test(createdBy));
  if (isPlainServer(repository) || (image.history && image.origin && !hasOwnCommand))
    return { is: 'software', name: repository };
  return image.history ? reason : { is: 'image' };
}

export function explainStandIn(
  context: ProgramContext,
  argv: readonly string[],
): { reason: StandInReason; clause: string } {
  // A recorded past may have a stand-in for a command that runs today.
  const reason = standInReason(context, argv) ?? { is: 'command', command: argv.join(' ') };
  return { reason, clause: reasonClause(reason) };
}

const PACKAGE_TROUBLES = {
  missing: 'is not built in. Run `npm install` in your folder, and drop it again',
  mongodb: 'is for MongoDB, which is not simulated',
  native: 'has compiled code, and only JavaScript runs here',
  'too-large': `does not fit into the ${MAX_DEPENDENCY_BYTES / 1e6} MB that a project's packages may take`,
};

/** Returns a clause that can follow "because". */
export function reasonClause(reason: StandInReason): string {
  switch (reason.is) {
    case 'language':
      return `${reason.name ?? 'its program'} does not run here. Only programs for Node.js, shell scripts and simple PHP or Flask pages do`;
    case 'package':
      return `the package ${reason.name} ${PACKAGE_TROUBLES[reason.why ?? 'missing']}`;
    case 'command':
      return `"${reason.command}" is not simulated. Start your program with "node FILE" or "npm start"`;
    case 'missing-file':
      if (reason.mount)
        return `it lacks ${reason.file}: the folder that is mounted at ${reason.mount} does not have it, and hides the image's files`;
      if (reason.skippedBuild)
        return `it lacks ${reason.file}, and the build step "${reason.skippedBuild}" is not simulated`;
      return `it lacks ${reason.file}, which a step that is not simulated may have made`;
    case 'software':
      return `${reason.name} is not simulated`;
    case 'image':
      return 'its image was not built here, so its code is unknown';
    case 'defined':
      return 'x-swarmscope or a label asks for one';
  }
}
