/**
 * `POST /build`: builds an image from a Dockerfile and reports each step. `moby: builder/dockerfile` (the classic
 * builder).
 * Simplified: a build records the image's metadata (commands, ports, variables, working directory, labels, volumes,
 * user, stop signal, health check) and the copied files. `RUN` has no network.
 */

import { validateBehaviourLabels } from '../../../docker/behaviour/labels.ts';
import { ignoreRulesOf, withoutIgnored } from '../../../docker/docker-ignore.ts';
import { parseImageReference } from '../../../docker/image-reference.ts';
import { type ArchiveEntry, isArchive } from '../../../lib/archive.ts';
import { ownValue } from '../../../lib/go-template/own-value.ts';
import { ParseError, tryParse } from '../../../lib/go-template/parse-result.ts';
import { parseJson } from '../../../lib/parse-json.ts';
import { hexId } from '../../kernel/ids.ts';
import { milliseconds } from '../../kernel/time.ts';
import type { Image } from '../../runtime/container.ts';
import { parsePlatform } from '../../runtime/platforms.ts';
import { hash64, parseReference } from '../../runtime/registry.ts';
import { deniedPullText } from '../../runtime/registry-access.ts';
import { validateStopSignal } from '../../runtime/signals.ts';
import { skippedBuildOf } from '../../runtime/skipped-build.ts';
import { imageAfter, isCopy, type StageState } from '../build/apply-instruction.ts';
import { absentFrom, absentFromContext, entriesOf, withCopied } from '../build/copied-files.ts';
import { type Instruction, parseDockerfile } from '../build/dockerfile.ts';
import { contextOf, type RunStep, runStep } from '../build/run-step.ts';
import { argumentsOf, declareArguments, enterStage, initialScope, textOf, unusedArguments } from '../build/scope.ts';
import { type Plan, planBuild, sourceOf, stageKey } from '../build/stages.ts';
import type { Variables } from '../build/words.ts';
import type { Daemon } from '../daemon.ts';
import { invalidParameter } from '../errors.ts';
import { isTrue } from '../filters.ts';
import type { Route } from '../route.ts';
import type { Call } from '../state.ts';
import { emptyImage, taggedName } from './image-archives.ts';
import { absent } from './images.ts';

/** The state of a build between two steps, as plain data. */
interface Build extends Plan, StageState {
  readonly files: readonly ArchiveEntry[];
  readonly tags: readonly string[];
  readonly isQuiet: boolean;
  readonly usesCache: boolean;
  /** The index of the next instruction. */
  next: number;
  /** Finished stages by name and number. */
  stages: Record<string, { image: Image; variables: Variables }>;
  stageCount: number;
  /** The image that the next instruction waits for. */
  pulling: string;
  /** From `--label`. */
  readonly labels: Variables;
  readonly unusedArguments: readonly string[];
}

const STEP_TIME = milliseconds(120);
const RUN_TIME = milliseconds(900);
const CACHED_TIME = milliseconds(5);
/** The number of steps that the build cache remembers. */
const MOST_STEPS = 500;

export const buildImage: Route = {
  body: 'archive',
  start(daemon, call) {
    const query = call.request.query ?? {};
    const { body } = call.request;
    const entries = isArchive(body) ? body.entries : [];
    const path = query.dockerfile || 'Dockerfile';
    const read = (file: string): string | null => entries.find((entry) => entry.path === file)?.text ?? null;
    const text = read(path);
    if (text === null) throw invalidParameter(`Cannot locate specified Dockerfile: ${path}`);
    const { images, earlier } = daemon.host.runtime;
    const isEarlier = earlier.includes('standInCode');
    if (!isEarlier) daemon.host.runtime.state.registry.hasBuilds = true;
    const parsed = parseDockerfile(text, isEarlier);
    if (!parsed.ok) throw invalidParameter(parsed.message);
    const { instructions, escape: mark } = parsed.value;
    // Several tags arrive in one parameter here.
    const tags = (query.t ?? '').split(',').flatMap((tag) => (tag === '' ? [] : taggedName(tag)));
    const platforms = { build: images.platform, target: parsePlatform(query.platform) ?? images.platform };
    const scope = initialScope(pairsIn(query.buildargs), platforms, mark, isEarlier);
    const plan = tryParse(() => planBuild(instructions, query.target ?? '', scope));
    if (!plan.ok) throw invalidParameter(plan.message);
    // The client has sent the Dockerfile and `.dockerignore` even if that names them.
    const { ignores } = ignoreRulesOf(path, earlier.includes('lenientDefaults') ? () => null : read);
    const files = tryParse(() => withoutIgnored(entries, ignores));
    if (!files.ok) throw invalidParameter(files.message);
    const build: Build = {
      ...plan.value,
      ...scope,
      files: files.value,
      tags,
      isQuiet: isTrue(query.q),
      usesCache: !isTrue(query.nocache),
      next: 0,
      stages: {},
      stageCount: 0,
      pulling: '',
      hasCommand: false,
      labels: pairsIn(query.labels),
      unusedArguments: unusedArguments(scope, instructions),
    };
    call.partial = build;
    daemon.stream(call);
    for (const name of build.skipped)
      writeOutput(daemon, call, `swarmscope: like BuildKit, this build skips stage ${name}, which nothing uses.\n`);
    nextStep(daemon, call);
  },
  stages: { step: nextStep, pulled },
  failed: {
    pulled: (daemon, call) => daemon.endStream(call, absent(daemon, parseReference((call.partial as Build).pulling))),
  },
};

function pairsIn(json: string | undefined): Record<string, string> {
  // Invalid JSON counts as no arguments.
  return (parseJson(json ?? '') ?? {}) as Record<string, string>;
}

function writeOutput(daemon: Daemon, call: Call, text: string): void {
  if (!(call.partial as Build).isQuiet) daemon.host.chunk(call.id, { json: { stream: text } });
}

/** Announces and runs one instruction. `proceed` schedules the next, and `call.partial` keeps the state. */
function nextStep(daemon: Daemon, call: Call): void {
  const build = call.partial as Build;
  const instruction = build.instructions[build.next];
  if (!instruction) return finish(daemon, call, build);
  writeOutput(daemon, call, `Step ${build.next + 1}/${build.instructions.length} : ${instruction.original}\n`);
  if (instruction.name === 'FROM' && build.image) closeStage(build, build.image);
  tryStep(daemon, call, build);
}

function tryStep(daemon: Daemon, call: Call, build: Build): void {
  const result = tryParse(() => perform(daemon, call, build, build.instructions[build.next]!));
  if (!result.ok) daemon.endStream(call, result.message);
}

/** Runs an instruction, or starts the pull that it needs first. A `ParseError` ends the build. */
function perform(daemon: Daemon, call: Call, build: Build, instruction: Instruction): void {
  const args = argumentsOf(build, instruction);
  const [first = ''] = args;
  if (instruction.name === 'FROM') return from(daemon, call, build, first);
  if (!build.image) {
    if (instruction.name !== 'ARG') throw new ParseError('no build stage in current context');
    declareArguments(build, args);
    return proceed(daemon, call, build, STEP_TIME);
  }
  const signal = instruction.name === 'STOPSIGNAL' ? validateStopSignal(first) : null;
  if (signal !== null) throw new ParseError(signal);
  const source = sourceOf(instruction);
  if (source !== undefined && !build.isEarlier && !imageNamed(daemon, build, source))
    return pullSource(daemon, call, build, source);
  // Applies the instruction, and prints what the classic builder would.
  const container = isCopy(instruction) ? '' : hexId(daemon.host.random('build')).slice(0, 12);
  const run =
    instruction.name === 'RUN'
      ? runStep({ ...placeOf(daemon, build.image, build.variables), instruction }, build.files)
      : null;
  const copy = isCopy(instruction) ? copied(daemon, call, build, instruction, args) : null;
  const { files } = copy ?? run ?? build.image;
  const salt = build.usesCache ? daemon.state.disk.id : container;
  build.image = imageAfter(build, {
    instruction,
    args,
    files,
    isExact: run?.isExact === true,
    hasRunCode: run?.hasRunCode === true,
    assumedPaths: copy?.assumedPaths ?? [],
    skippedBuild: (copy ?? run)?.skippedBuild,
    salt,
    now: daemon.host.now,
  });
  const isKnown = build.usesCache && run?.error === undefined && isStepKnown(daemon, build.image.id);
  if (isKnown) writeOutput(daemon, call, ' ---> Using cache\n');
  else if (!isCopy(instruction)) {
    writeOutput(daemon, call, ` ---> Running in ${container}\n`);
    if (run?.output) writeOutput(daemon, call, run.output);
    if (run?.error !== undefined) return daemon.endStream(call, run.error);
    writeOutput(daemon, call, ` ---> Removed intermediate container ${container}\n`);
  }
  writeOutput(daemon, call, ` ---> ${build.image.id.slice(7, 19)}\n`);
  proceed(daemon, call, build, isKnown ? CACHED_TIME : instruction.name === 'RUN' ? RUN_TIME : STEP_TIME);
}

function placeOf({ host }: Daemon, image: Image, variables: Variables): Omit<RunStep, 'instruction'> {
  const { library, earlier } = host.runtime;
  const { dependencies } = host.provisions;
  return { library, image, variables, now: host.now, random: host.random('build-steps'), earlier, dependencies };
}

/** Returns true if this step's image is in the build cache, and adds it if not. */
function isStepKnown({ state: { disk } }: Daemon, id: string): boolean {
  disk.buildSteps ??= [];
  if (disk.buildSteps.includes(id)) return true;
  disk.buildSteps = [...disk.buildSteps, id].slice(-MOST_STEPS);
  return false;
}

function proceed(daemon: Daemon, call: Call, build: Build, after: number): void {
  build.next++;
  daemon.later(call, 'step', after);
}

// ---- stages

const SCRATCH: Image = { ...emptyImage(), id: `sha256:${'0'.repeat(64)}` };

const stageNamed = (build: Build, name: string) => ownValue(build.stages, stageKey(build, name));

/** Finds an earlier stage, `scratch` or a local image. */
function imageNamed({ host }: Daemon, build: Build, name: string): Image | undefined {
  return stageNamed(build, name)?.image ?? (name === 'scratch' ? SCRATCH : host.runtime.images.find(name));
}

function from(daemon: Daemon, call: Call, build: Build, name: string): void {
  const base = imageNamed(daemon, build, name);
  if (!base) return pull(daemon, call, build, name);
  const inherited = base.history ?? [
    { createdBy: 'ADD rootfs.tar.gz / # buildkit', sizeBytes: base.sizeBytes, createdAt: base.createdAt },
  ];
  build.hasCommand = false;
  enterStage(build, { ...base, history: base === SCRATCH ? [] : inherited }, stageNamed(build, name)?.variables);
  writeOutput(daemon, call, base === SCRATCH ? ' ---> \n' : ` ---> ${base.id.slice(7, 19)}\n`);
  proceed(daemon, call, build, STEP_TIME);
}

/** Stores the current stage under its number and name, for later `FROM` and `COPY --from`. */
function closeStage(build: Build, image: Image): void {
  for (const name of build.stageNames[build.stageCount++]!) build.stages[name] = { image, variables: build.variables };
}

/** The simulated Docker Hub has nearly every name, but a plain word that is no well-known image means a stage. */
function pullSource(daemon: Daemon, call: Call, build: Build, name: string): void {
  if (/[/:@]/.test(name) || daemon.host.runtime.library.isWellKnown(name)) return pull(daemon, call, build, name);
  writeOutput(daemon, call, `swarmscope: the Dockerfile has no stage ${name}, so Docker looks for an image.\n`);
  throw new ParseError(`invalid from flag value ${name}: ${deniedPullText(name, 'latest', 'no-login')}`);
}

function pull(daemon: Daemon, call: Call, build: Build, name: string): void {
  const reference = parseImageReference(name);
  if (!reference) throw new ParseError(`failed to parse stage name "${name}": invalid reference format`);
  const named = taggedName(name);
  const tag = named.slice(named.lastIndexOf(':') + 1);
  if (!build.isQuiet) daemon.host.chunk(call.id, { json: { status: `Pulling from ${reference.path}`, id: tag } });
  build.pulling = name;
  daemon.host.runtime.images.pull(named, daemon.token(call, 'pulled'));
}

function pulled(daemon: Daemon, call: Call): void {
  const build = call.partial as Build;
  const image = daemon.host.runtime.images.find(build.pulling);
  if (!image) return daemon.endStream(call, `No such image: ${build.pulling}`);
  const status = (text: string): void => daemon.host.chunk(call.id, { json: { status: text } });
  if (!build.isQuiet) {
    status(`Digest: ${image.digest}`);
    status(`Status: Downloaded newer image for ${image.tags[0]}`);
  }
  tryStep(daemon, call, build);
}

// ---- files

/** Returns the image's files after `COPY [--from=stage] source ... target`. Throws `ParseError`. */
function copied(
  daemon: Daemon,
  call: Call,
  build: Build,
  instruction: Instruction,
  args: string[],
): { files: Image['files']; assumedPaths: readonly string[]; skippedBuild: string | undefined } {
  const { documents } = instruction;
  const inline = documents.map((one) => ({ path: one.name, text: textOf(build, one), mode: 0o644 }));
  const documentOf = (source: string) => documents.find(({ word }) => word === source);
  const { runtime, now } = daemon.host;
  const isLiteral = runtime.earlier.includes('noTools');
  // `a/.` and `a//b` mean `a/` and `a/b`.
  const sources = args
    .slice(0, -1)
    .map((source) => (isLiteral ? source : source.replace(/(?<!:)\/(\.?(\/|$))+/g, '/')));
  const paths = sources.filter((source) => !documentOf(source));
  const { offered, assumedPaths = [], skippedBuild } = offeredFiles(daemon, call, build, instruction, paths);
  const entries = [...offered, ...inline];
  const names = sources.map((source) => documentOf(source)?.name ?? source);
  const given = args.at(-1) ?? '';
  // `WORKDIR` has made its folder, which the image's files do not show while it is empty.
  const target = given === build.image!.workingDir && !isLiteral ? `${given}/` : given;
  return { files: withCopied(runtime.library, build.image!, entries, names, target, now), assumedPaths, skippedBuild };
}

/** Returns the files of the build context, or of what `--from` names. Throws `ParseError` if a source is missing. */
function offeredFiles(
  daemon: Daemon,
  call: Call,
  build: Build,
  instruction: Instruction,
  sources: readonly string[],
): { offered: readonly ArchiveEntry[]; assumedPaths?: readonly string[]; skippedBuild?: string | undefined } {
  const { library } = daemon.host.runtime;
  const name = sourceOf(instruction);
  if (name === undefined) {
    const missing = absentFromContext(build.files, sources);
    if (missing === undefined) return { offered: build.files };
    throw new ParseError(
      `${instruction.name} failed: file not found in build context or excluded by .dockerignore: stat ${missing}: file does not exist`,
    );
  }
  if (build.isEarlier) return { offered: entriesOf(library, stageNamed(build, name)?.image ?? SCRATCH, false) };
  const image = imageNamed(daemon, build, name)!;
  const unknown = absentFrom(library, image, sources);
  const missing = unknown.find((path) => library.knowsFile(image, path));
  if (missing !== undefined) throw new ParseError(`COPY failed: stat ${missing.slice(1)}: file does not exist`);
  if (unknown.length > 0)
    writeOutput(daemon, call, `swarmscope: not simulated, and assumed to exist: ${unknown.join(', ')}.\n`);
  const takesOutput = sources.some((source) => !/(node_modules\/?|\.json)$/.test(source));
  const skippedBuild = takesOutput ? skippedBuildOf(image) : undefined;
  return { offered: entriesOf(library, image, true), assumedPaths: unknown, skippedBuild };
}

function withLabels(image: Image, labels: Build['labels']): Image {
  if (Object.keys(labels).length === 0) return image;
  const id = `sha256:${hash64(`${image.id} ${JSON.stringify(labels)}`)}`;
  return { ...image, id, labels: { ...image.labels, ...labels } };
}

function finish(daemon: Daemon, call: Call, build: Build): void {
  if (!build.image) return daemon.endStream(call, 'No image was generated. Is your Dockerfile empty?');
  const { tags } = build;
  // Simplified: a shared build whose files have placeholders says which ID it had, since later requests name its digest.
  const keptId = /^sha256:[a-f\d]{64}$/.exec(call.request.query?.keptId ?? '')?.[0];
  const image = { ...withLabels(build.image, build.labels), ...(keptId && { id: keptId }) };
  const problem = validateBehaviourLabels(image.labels ?? {});
  if (problem !== null) return daemon.endStream(call, problem);
  const { runtime } = daemon.host;
  const platform = parsePlatform(call.request.query?.platform) ?? image.platform ?? runtime.images.platform;
  runtime.images.storeBuilt({ ...image, platform, digest: `sha256:${hash64(`manifest of ${image.id}`)}` }, tags);
  daemon.host.chunk(call.id, { json: { aux: { ID: image.id } } });
  if (build.isQuiet) daemon.host.chunk(call.id, { json: { stream: `${image.id}\n` } });
  if (build.unusedArguments.length > 0)
    writeOutput(
      daemon,
      call,
      `[Warning] One or more build-args [${build.unusedArguments.join(' ')}] were not consumed\n`,
    );
  writeOutput(daemon, call, `Successfully built ${image.id.slice(7, 19)}\n`);
  for (const name of tags) {
    writeOutput(daemon, call, `Successfully tagged ${name}\n`);
    daemon.event({ type: 'image', action: 'tag', id: image.id, attributes: { name } });
  }
  const isSilent = build.isQuiet || build.isEarlier;
  const note = !isSilent && runtime.library.buildNotes(contextOf(placeOf(daemon, image, {}), { ...image.files }));
  if (note) writeOutput(daemon, call, note);
  daemon.endStream(call);
}
