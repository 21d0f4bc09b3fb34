/**
 * `POST /build`: builds an image from a Dockerfile and reports each step. `moby: builder/dockerfile` (the classic
 * builder).
 * Simplified: a build records the image's metadata (commands, ports, variables, working directory, labels, volumes,
 * user, stop signal, health check) and the copied files. `RUN` has no network.
 */

import { validateBehaviourLabels } from '../../../docker/behaviour/labels.ts';
import { parseImageReference } from '../../../docker/image-reference.ts';
import { type ArchiveEntry, isArchive } from '../../../lib/archive.ts';
import { parseJson } from '../../../lib/parse-json.ts';
import { hexId } from '../../kernel/ids.ts';
import { milliseconds } from '../../kernel/time.ts';
import type { Image, ImageStep } from '../../runtime/container.ts';
import { DEFAULT_PATH } from '../../runtime/copied-command.ts';
import type { ImageLibrary } from '../../runtime/image-library.ts';
import { parsePlatform } from '../../runtime/platforms.ts';
import { hash64, parseReference } from '../../runtime/registry.ts';
import { validateStopSignal } from '../../runtime/signals.ts';
import type { Daemon } from '../daemon.ts';
import { type Instruction, parseDockerfile } from '../dockerfile.ts';
import { invalidParameter } from '../errors.ts';
import { isTrue } from '../filters.ts';
import type { Route } from '../route.ts';
import type { Call } from '../state.ts';
import { withCopied } from './copied-files.ts';
import { emptyImage, taggedName } from './image-archives.ts';
import { absent } from './images.ts';
import { type RunResult, runStep } from './run-step.ts';

/** The state of a build between two steps, as plain data. */
interface Build {
  readonly instructions: readonly Instruction[];
  readonly files: readonly ArchiveEntry[];
  readonly tags: readonly string[];
  readonly isQuiet: boolean;
  readonly usesCache: boolean;
  /** The index of the next instruction. */
  next: number;
  /** The current stage's image so far, or null before the first `FROM`. */
  image: Image | null;
  /** Finished stages by name and number. */
  stages: Record<string, Image>;
  stageName: string;
  stageCount: number;
  variables: Record<string, string>;
  /** True once this stage has a `CMD`, which `ENTRYPOINT` then keeps. */
  hasCommand: boolean;
  /** From `--label`. */
  readonly labels: Readonly<Record<string, string>>;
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
    const text = entries.find((entry) => entry.path === path)?.text ?? null;
    if (text === null) throw invalidParameter(`Cannot locate specified Dockerfile: ${path}`);
    const parsed = parseDockerfile(text);
    if (!parsed.ok) throw invalidParameter(parsed.message);
    // Several tags arrive in one parameter here.
    const tags = (query.t ?? '').split(',').flatMap((tag) => (tag === '' ? [] : taggedName(tag)));
    const instructions = upToStage(parsed.value, query.target ?? '');
    if (!instructions) throw invalidParameter(`target stage "${query.target}" could not be found`);
    const build: Build = {
      instructions,
      files: entries,
      tags,
      isQuiet: isTrue(query.q),
      usesCache: !isTrue(query.nocache),
      next: 0,
      image: null,
      stages: {},
      stageName: '',
      stageCount: 0,
      variables: argumentsOf(query.buildargs),
      hasCommand: false,
      labels: argumentsOf(query.labels),
    };
    call.partial = build;
    daemon.stream(call);
    nextStep(daemon, call);
  },
  stages: { step: nextStep, pulled: basePulled },
  failed: {
    pulled: (daemon, call) =>
      daemon.endStream(call, absent(daemon, parseReference(currentBase(call.partial as Build)))),
  },
};

/** Drops the stages after `--target`. Returns null if no stage has that name. */
function upToStage(instructions: readonly Instruction[], target: string): readonly Instruction[] | null {
  if (target === '') return instructions;
  const start = instructions.findIndex(
    ({ name, words }) => name === 'FROM' && words.slice(-2).join(' ').toLowerCase() === `as ${target.toLowerCase()}`,
  );
  const end = instructions.findIndex(({ name }, index) => index > start && name === 'FROM');
  return start < 0 ? null : instructions.slice(0, end < 0 ? undefined : end);
}

function argumentsOf(json: string | undefined): Record<string, string> {
  // Invalid JSON counts as no arguments.
  return (parseJson(json ?? '') ?? {}) as Record<string, string>;
}

function writeOutput(daemon: Daemon, call: Call, text: string): void {
  if (!(call.partial as Build).isQuiet) daemon.host.chunk(call.id, { json: { stream: text } });
}

/** Runs one instruction and prints its output. `proceed` schedules the next, and `call.partial` keeps the state. */
function nextStep(daemon: Daemon, call: Call): void {
  const build = call.partial as Build;
  const instruction = build.instructions[build.next];
  if (!instruction) return finish(daemon, call, build);
  writeOutput(daemon, call, `Step ${build.next + 1}/${build.instructions.length} : ${instruction.original}\n`);
  if (instruction.name === 'FROM') return from(daemon, call, build);
  if (!build.image) {
    if (instruction.name !== 'ARG') return daemon.endStream(call, 'no build stage in current context');
    setArgument(build, instruction);
    return proceed(daemon, call, build, STEP_TIME);
  }
  const missing = missingSource(build, instruction);
  if (missing !== null)
    return daemon.endStream(
      call,
      `${instruction.name} failed: file not found in build context or excluded by .dockerignore: stat ${missing}: file does not exist`,
    );
  const signal =
    instruction.name === 'STOPSIGNAL' ? validateStopSignal(expand(instruction.rest, build.variables)) : null;
  if (signal !== null) return daemon.endStream(call, signal);
  const isCopy = instruction.name === 'COPY' || instruction.name === 'ADD';
  // Applies the instruction, and prints what the classic builder would.
  const container = isCopy ? '' : hexId(daemon.host.random('build')).slice(0, 12);
  const run = instruction.name === 'RUN' ? runInImage(daemon, build, instruction) : null;
  // Without the cache, a command may give a different result each time.
  build.image = changed(daemon, build, instruction, run, build.usesCache ? daemon.state.disk.id : container);
  const isKnown = build.usesCache && run?.error === undefined && isStepKnown(daemon, build.image.id);
  if (isKnown) writeOutput(daemon, call, ' ---> Using cache\n');
  else if (!isCopy) {
    writeOutput(daemon, call, ` ---> Running in ${container}\n`);
    if (run?.output) writeOutput(daemon, call, run.output);
    if (run?.error !== undefined) return daemon.endStream(call, run.error);
    writeOutput(daemon, call, ` ---> Removed intermediate container ${container}\n`);
  }
  writeOutput(daemon, call, ` ---> ${build.image.id.slice(7, 19)}\n`);
  proceed(daemon, call, build, isKnown ? CACHED_TIME : instruction.name === 'RUN' ? RUN_TIME : STEP_TIME);
}

function runInImage({ host }: Daemon, { image, variables }: Build, instruction: Instruction): RunResult {
  const { library, earlier } = host.runtime;
  const random = host.random('build-steps');
  return runStep({ library, image: image!, instruction, variables, now: host.now, random, earlier });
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

const withoutFlags = (words: readonly string[]): string[] => words.filter((word) => !word.startsWith('--'));

// ---- stages

/** Returns the base image of `FROM image [AS name]`, with variables expanded. */
function currentBase(build: Build): string {
  const words = withoutFlags(build.instructions[build.next]?.words ?? []);
  return expand(words[0] ?? '', build.variables);
}

/** Runs `FROM`. The base is an earlier stage, `scratch` or a local image, or else it is pulled first. */
function from(daemon: Daemon, call: Call, build: Build): void {
  closeStage(build);
  const words = withoutFlags(build.instructions[build.next]?.words ?? []);
  build.stageName = words[1]?.toLowerCase() === 'as' ? (words[2] ?? '') : '';
  const base = currentBase(build);
  const { runtime } = daemon.host;
  const known = Object.hasOwn(build.stages, base)
    ? build.stages[base]!
    : base === 'scratch'
      ? SCRATCH
      : runtime.images.find(base);
  if (known) return beginStage(daemon, call, build, known);
  const reference = parseImageReference(base);
  if (!reference) return daemon.endStream(call, `failed to parse stage name "${base}": invalid reference format`);
  const named = taggedName(base);
  const tag = named.slice(named.lastIndexOf(':') + 1);
  if (!build.isQuiet) daemon.host.chunk(call.id, { json: { status: `Pulling from ${reference.path}`, id: tag } });
  runtime.images.pull(named, daemon.token(call, 'pulled'));
}

function basePulled(daemon: Daemon, call: Call): void {
  const build = call.partial as Build;
  const base = currentBase(build);
  const image = daemon.host.runtime.images.find(base);
  if (!image) return daemon.endStream(call, `No such image: ${base}`);
  const status = (text: string): void => daemon.host.chunk(call.id, { json: { status: text } });
  if (!build.isQuiet) {
    status(`Digest: ${image.digest}`);
    status(`Status: Downloaded newer image for ${image.tags[0]}`);
  }
  beginStage(daemon, call, build, image);
}

const SCRATCH: Image = { ...emptyImage(), id: `sha256:${'0'.repeat(64)}` };

function beginStage(daemon: Daemon, call: Call, build: Build, base: Image): void {
  const inherited = base.history ?? [
    { createdBy: 'ADD rootfs.tar.gz / # buildkit', sizeBytes: base.sizeBytes, createdAt: base.createdAt },
  ];
  build.hasCommand = false;
  build.image = { ...base, history: base === SCRATCH ? [] : inherited };
  writeOutput(daemon, call, base === SCRATCH ? ' ---> \n' : ` ---> ${base.id.slice(7, 19)}\n`);
  proceed(daemon, call, build, STEP_TIME);
}

/** Stores the current stage's image under its number and name, for later `FROM` and `COPY --from`. */
function closeStage(build: Build): void {
  if (!build.image) return;
  build.stages[String(build.stageCount++)] = build.image;
  if (build.stageName !== '') build.stages[build.stageName] = build.image;
}

// ---- instructions

/** Finds a source of `COPY` or `ADD` that is missing from the build context. */
function missingSource(build: Build, { name, words, list, documents }: Instruction): string | null {
  if (name !== 'COPY' && name !== 'ADD') return null;
  if (words.some((word) => word.startsWith('--from='))) return null;
  const sources = (list ?? withoutFlags(words)).slice(0, -1);
  for (const source of sources.map((word) => expand(word, build.variables))) {
    if (documents.some(({ word }) => word === source)) continue;
    if (/^https?:/.test(source) || /[*?[]/.test(source)) continue;
    const path = source.replace(/^(\.?\/)+/, '').replace(/\/$/, '');
    if (path === '' || path === '.') continue;
    if (!build.files.some((file) => file.path === path || file.path.startsWith(`${path}/`))) return path;
  }
  return null;
}

function setArgument(build: Build, { words }: Instruction): void {
  for (const word of words) {
    const [name = '', ...value] = word.split('=');
    if (!(name in build.variables) && value.length > 0) build.variables[name] = value.join('=');
  }
}

/**
 * Returns the image after an instruction. Its ID is a hash of its inputs, so an unchanged step hits the cache. For
 * `RUN` they include `salt`: the daemon's id, or a random one with `--no-cache`.
 */
function changed(daemon: Daemon, build: Build, instruction: Instruction, run: RunResult | null, salt: string): Image {
  const image = build.image!;
  const { now } = daemon.host;
  const { library } = daemon.host.runtime;
  const isCopy = instruction.name === 'COPY' || instruction.name === 'ADD';
  const files = isCopy ? copied(library, build, instruction, now) : run ? run.files : image.files;
  const copiedContent = isCopy
    ? Object.entries(files ?? {})
        .map(([path, { text }]) => `${path}\n${text}`)
        .join('\n')
    : '';
  // The same instruction may give a different result with other build arguments.
  const argumentsText = JSON.stringify(build.variables) + instruction.documents.map(({ text }) => text).join('');
  const stepInputs = isCopy ? copiedContent : instruction.name === 'RUN' ? `${salt} ${argumentsText}` : argumentsText;
  const id = `sha256:${hash64(`${image.id} ${instruction.original} ${stepInputs}`)}`;
  const step: ImageStep = {
    createdBy: createdBy(instruction),
    sizeBytes: 0,
    createdAt: now,
    ...(run?.isExact && { isExact: true }),
  };
  const history = [step, ...(image.history ?? [])];
  return { ...image, ...effectOf(build, instruction), ...(files && { files }), id, createdAt: now, history };
}

/** The image's files after `COPY [--from=stage] source ... target`. */
function copied(
  library: ImageLibrary,
  build: Build,
  { words, list, documents }: Instruction,
  now: number,
): Image['files'] {
  const image = build.image!;
  const from = words.find((word) => word.startsWith('--from='))?.slice('--from='.length);
  const names = (list ?? withoutFlags(words)).map((word) => expand(word, build.variables));
  const stage = from === undefined ? null : build.stages[from];
  // The files come from the named stage, or without `--from` from the build context. Any other `--from` gives none.
  const entries = stage
    ? Object.entries(stage.files ?? {})
        .filter(([, { gone }]) => !gone)
        .map(([path, { text, mode }]) => ({ path: path.slice(1), text, mode }))
    : from === undefined
      ? build.files
      : [];
  const inline = documents.map(({ name, text, expands }) => ({
    path: name,
    text: expands ? expand(text, build.variables) : text,
    mode: 0o644,
  }));
  const sources = names.slice(0, -1).map((source) => documents.find(({ word }) => word === source)?.name ?? source);
  return withCopied(library, image, [...entries, ...inline], sources, names.at(-1) ?? '', now);
}

function createdBy({ name, rest, list }: Instruction): string {
  if (name === 'RUN') return `/bin/sh -c ${list ? list.join(' ') : rest}`;
  if (name === 'COPY' || name === 'ADD') return `/bin/sh -c #(nop) ${name} ${rest} `;
  return `/bin/sh -c #(nop)  ${name} ${list ? `[${list.map((word) => JSON.stringify(word)).join(' ')}]` : rest}`;
}

/** Returns the metadata that an instruction changes. `list` is its JSON form, and `rest` the text after its name. */
function effectOf(build: Build, { name, words, rest, list, health }: Instruction): Partial<Image> {
  const image = build.image!;
  const command = list ?? [...(image.shell ?? ['/bin/sh', '-c']), rest];
  switch (name) {
    case 'CMD':
      build.hasCommand = true;
      return { command: [...command] };
    case 'ENTRYPOINT':
      return { entrypoint: [...command], command: build.hasCommand ? image.command : [] };
    case 'HEALTHCHECK':
      return health ? { health } : {};
    case 'USER':
      return { user: expand(words[0] ?? '', build.variables) };
    case 'STOPSIGNAL':
      return { stopSignal: expand(rest, build.variables) };
    case 'SHELL':
      return list ? { shell: list } : {};
    case 'EXPOSE': {
      const ports = words
        .map((word) => expand(word, build.variables))
        .map((port) => (port.includes('/') ? port : `${port}/tcp`));
      return { exposed: [...new Set([...image.exposed, ...ports])] };
    }
    case 'VOLUME':
      return { volumes: [...image.volumes, ...(list ?? words)] };
    case 'WORKDIR': {
      const folder = expand(rest.trim(), build.variables);
      return { workingDir: folder.startsWith('/') ? folder : `${image.workingDir ?? ''}/${folder}` };
    }
    case 'ENV': {
      const pairs = expandedPairs(words, rest, { PATH: DEFAULT_PATH, ...variablesOf(image), ...build.variables });
      for (const [key, value] of pairs) build.variables[key] = value;
      const old = (image.env ?? []).filter((entry) => !pairs.some(([key]) => entry.startsWith(`${key}=`)));
      return { env: [...old, ...pairs.map(([key, value]) => `${key}=${value}`)] };
    }
    case 'LABEL':
      return { labels: { ...image.labels, ...Object.fromEntries(expandedPairs(words, rest, build.variables)) } };
    case 'ARG':
      setArgument(build, { words } as Instruction);
      return {};
    default:
      return {};
  }
}

function variablesOf({ env = [] }: Image): Record<string, string> {
  return Object.fromEntries(pairsOf(env, ''));
}

/** Single quotes keep a value from being expanded. */
function expandedPairs(words: readonly string[], rest: string, variables: Build['variables']): [string, string][] {
  return pairsOf(words, rest).map(([key, value]) => [
    key,
    rest.includes(`'${value}'`) ? value : expand(value, variables),
  ]);
}

/** `a=1 b="2 3"`, or the old `name rest of the line`. */
function pairsOf(words: readonly string[], rest: string): [string, string][] {
  if (words[0] !== undefined && !words[0].includes('=')) {
    const [name = '', ...value] = rest.trim().split(/\s+/);
    return [[name, value.join(' ')]];
  }
  return words.map((word) => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)]);
}

/** Replaces `$NAME`, `${NAME}` and `${NAME:-fallback}`. `\$` is a plain dollar sign. */
function expand(text: string, variables: Readonly<Record<string, string>>): string {
  return text.replace(
    /\\\$|\$(?:\{(\w+)(?::-([^}]*))?\}|(\w+))/g,
    (whole, braced?: string, fallback?: string, plain?: string) => {
      if (whole === '\\$') return '$';
      const name = braced ?? plain ?? '';
      return (Object.hasOwn(variables, name) ? variables[name]! : '') || (fallback ?? '');
    },
  );
}

function withLabels(image: Image, labels: Build['labels']): Image {
  if (Object.keys(labels).length === 0) return image;
  const id = `sha256:${hash64(`${image.id} ${JSON.stringify(labels)}`)}`;
  return { ...image, id, labels: { ...image.labels, ...labels } };
}

function finish(daemon: Daemon, call: Call, build: Build): void {
  if (!build.image) return daemon.endStream(call, 'No image was generated. Is your Dockerfile empty?');
  const { tags } = build;
  const image = withLabels(build.image, build.labels);
  const problem = validateBehaviourLabels(image.labels ?? {});
  if (problem !== null) return daemon.endStream(call, problem);
  const { runtime } = daemon.host;
  const platform = parsePlatform(call.request.query?.platform) ?? image.platform ?? runtime.images.platform;
  runtime.images.storeBuilt({ ...image, platform, digest: `sha256:${hash64(`manifest of ${image.id}`)}` }, tags);
  daemon.host.chunk(call.id, { json: { aux: { ID: image.id } } });
  if (build.isQuiet) daemon.host.chunk(call.id, { json: { stream: `${image.id}\n` } });
  writeOutput(daemon, call, `Successfully built ${image.id.slice(7, 19)}\n`);
  for (const name of tags) {
    writeOutput(daemon, call, `Successfully tagged ${name}\n`);
    daemon.event({ type: 'image', action: 'tag', id: image.id, attributes: { name } });
  }
  daemon.endStream(call);
}
