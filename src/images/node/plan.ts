/** Decides whether a command runs the user's JavaScript, or else why a stand-in has to play it. */
import type { Image } from '../../engine/runtime/container.ts';
import { parentOf } from '../../engine/runtime/container-files.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import type { StandInReason } from '../../protocol/stand-in-reason.ts';
import { baseName } from '../catalogue/image-tools.ts';
import { hasDash } from '../catalogue/known-base.ts';
import { originOf } from '../catalogue/metadata.ts';
import { type NodeCommand, nodeCommandOf, type Plan, type PlanStep, simpleCommandsOf } from './command-line.ts';
import { BCRYPT, MONGODB, PACKAGES } from './dependencies/carried.ts';
import { packageOf } from './dependencies/places.ts';
import { filesMeantBy, importsOf } from './imports.ts';
import { InstalledPackages } from './installed-packages.ts';
import { mayExist, missingFile } from './missing-files.ts';
import { installationOf, installedVersion, manifestIn, type Place, textsOf } from './packages.ts';
import { lacksProgram, mayHavePackagePrograms, mountsProject, unknownNpmCommand } from './start-errors.ts';
import { hasSyntaxError } from './syntax-check.ts';
import { testFilesOf, testRunOf } from './test-files.ts';
import { hasTool, startedByNodemon, toolCommand } from './tools.ts';

const INIT = /^(tini|dumb-init)$/;
const NPM_SCRIPT =
  /^(?:npm (?:run(?:-script)? (\S+)|(start|test))|yarn (?:run )?(?!install$|add |global )(\S+))(?: |$)/;
/** Commands of Yarn itself. */
const YARN_COMMAND =
  /^(audit|autoclean|bin|cache|check|config|info|init|link|list|pack|remove|set|upgrade|workspaces?)$/;
const OTHER_FOLDER = /^(--prefix|--workspace|--cwd|-w)/;
/** Loading these has no effect that a program could notice, so all processes can share it. */
const PRELOADED = /^((node:)?http|express|pg|mysql2(\/promise)?|redis|ioredis)$/;
/** Ends scripts that call each other. */
const MOST_NESTED_SCRIPTS = 4;
const MOST_STEPS = 32;

export function planOf(place: ProgramContext, argv: readonly string[]): Plan | StandInReason {
  if (!hasNode(place.image)) return { is: 'language' };
  const isUnderInit = INIT.test(baseName(argv[0] ?? ''));
  const words = isUnderInit ? argv.slice(argv.findIndex((word, at) => at > 0 && !word.startsWith('-'))) : argv;
  const steps = stepsOf(place, words, [], 0);
  if (!Array.isArray(steps)) return steps;
  return { steps, parent: /^(npm|yarn)$/.test(baseName(words[0]!)) ? 'npm' : isUnderInit ? 'init' : null };
}

/** Returns null if the command runs. */
export function whyStandIn(place: ProgramContext, argv: readonly string[]): StandInReason | null {
  const plan = planOf(place, argv);
  return 'is' in plan ? plan : null;
}

function hasNode(image: Image | null): boolean {
  if (!image) return false;
  return (
    originOf(image).repository === 'node' ||
    Boolean(image.history?.some(({ createdBy }) => / nodejs\b/.test(createdBy)))
  );
}

function stepsOf(
  place: ProgramContext,
  argv: readonly string[],
  env: string[],
  depth: number,
): PlanStep[] | StandInReason {
  const [path = '', ...args] = argv;
  const name = baseName(path);
  const unknown = { is: 'command', command: argv.join(' ') } as const;
  if (depth > 0 && (name === 'cross-env' || /^\w+=/.test(path)))
    return stepsOf(place, args, name === 'cross-env' ? env : [...env, path], depth);
  if (depth > 0 && path === 'exec' && args.length > 0 && !place.earlier.includes('lenientConnections'))
    return stepsOf(place, args, env, depth);
  if (depth > 0 && name === 'echo') return [{ prints: `${args.join(' ')}\n` }];
  if (depth > 0 && name === 'exit' && /^\d+$/.test(args[0] ?? '')) return [{ fails: '', code: Number(args[0]) & 255 }];
  const npmError = name === 'npm' && unknownNpmCommand(args[0]);
  if (npmError) return [{ fails: npmError, code: 1 }];
  if (name === 'npm' && args.length === 0) return [{ fails: 'npm <command>\n', code: 1 }];
  if (depth === 0 && installationOf(argv) && place.image?.history && argv.join() === place.image.command.join())
    return [{ prints: 'swarmscope: this command only installs packages, and then ends.\n' }];
  const hasTools = !place.earlier.includes('noTools');
  if (hasTools && name === 'npx') {
    const words = args.slice(args.findIndex((word) => !/^(-y|--yes|--no-install)$/.test(word)));
    // It would download a command that is not installed.
    const isKnown = toolCommand(place, words) || (words[0] === 'nodemon' && hasTool(place, 'nodemon'));
    return isKnown ? stepsOf(place, words, env, depth + 1) : unknown;
  }
  // Outside a script, the shell has its own `rm`.
  const tool = hasTools && (depth > 0 || name !== 'rm') && toolCommand(place, argv);
  if (tool) return Array.isArray(tool) ? stepsOf(place, tool, env, depth) : [{ ...tool, env }];
  if (name === 'nodemon') {
    const isInstalled = hasTool(place, 'nodemon');
    const isCertain = depth > 0 && place.image?.history && !mayExist(place, '/') && !mountsProject(place);
    if (!isInstalled) return isCertain ? [{ fails: 'sh: nodemon: not found\n', code: 127 }] : unknown;
    if (hasTools && depth < MOST_NESTED_SCRIPTS) return stepsOf(place, startedByNodemon(place, args), env, depth + 1);
    return /^[^-]/.test(args[0] ?? '') ? stepsOf(place, ['node', ...args], env, depth) : unknown;
  }
  const script = NPM_SCRIPT.exec([name, ...args.filter((word) => !word.startsWith('-'))].join(' '));
  if (script && depth < MOST_NESTED_SCRIPTS) {
    const wanted = (script[1] ?? script[2] ?? script[3])!;
    const passed = args.includes('--') ? args.slice(args.indexOf('--') + 1) : [];
    if (args.slice(0, args.length - passed.length).some((word) => OTHER_FOLDER.test(word))) return unknown;
    if (!Object.hasOwn(textsOf(manifestIn(place.files, place.files.resolve('.'))?.scripts), wanted)) {
      if (args.includes('--if-present')) return [];
      const mayBeOther = wanted !== 'start' && (YARN_COMMAND.test(wanted) || mayHavePackagePrograms(place));
      if (name === 'yarn' && mayBeOther) return unknown;
    }
    const steps = scriptSteps(place, wanted, passed, env, depth + 1);
    return name === 'yarn' && Array.isArray(steps) ? steps.map(shielded) : steps;
  }
  const isAbsent = !/^node(js)?$/.test(name) && lacksProgram(place, path, depth > 0);
  // The image's entry point puts `node` before a word that is no program.
  const isSource =
    /\.[cm]?[jt]s$/.test(name) ||
    /^#!.*\bnode\b/.test(place.files.read(path) ?? '') ||
    (isAbsent && depth === 0 && followsEntrypoint(place, path));
  // Simplified: an `ENTRYPOINT` that is absent also exits so, where Docker refuses to start it.
  if (!isSource && isAbsent) return [{ fails: `sh: ${path}: not found\n`, code: 127 }];
  if (!isSource && !/^node(js)?$/.test(name)) return unknown;
  const testRun = !isSource && testRunOf(args);
  if (testRun) {
    const version = Number.parseInt(originOf(place.image!).tag, 10);
    const tests = testFilesOf(place.files, testRun.patterns, version);
    const isAtRoot = place.files.resolve('.') === '/';
    if (tests.length === 0 && (isAtRoot || mayExist(place, '/'))) return unknown;
    // Earlier releases ran tests only without options, and found none in the root folder.
    const files = args.slice(1);
    const isPlain = files.length > 0 ? files.every((file) => place.files.read(file) !== null) : !isAtRoot;
    if (place.earlier.includes('lenientDefaults') && !(args[0] === '--test' && isPlain)) return unknown;
    const steps = tests.map((file) => stepsOf(place, [path, ...testRun.options, file], env, depth));
    return steps.find((one) => !Array.isArray(one)) ?? (steps as PlanStep[][]).flat();
  }
  const command = nodeCommandOf(isSource ? argv : args, (file) => place.files.resolve(file));
  if (!command) return unknown;
  const obstacle = command.options.includes('--check') ? null : obstacleTo(place, command);
  return obstacle && !(obstacle.is === 'package' && hasSyntaxError(place, command)) ? obstacle : [{ ...command, env }];
}

const followsEntrypoint = ({ image, config }: ProgramContext, word: string): boolean =>
  image?.entrypoint.join() === 'docker-entrypoint.sh' &&
  !config.entrypoint.length &&
  word === (config.command[0] ?? image.command[0]);

function scriptSteps(
  place: ProgramContext,
  name: string,
  args: string[],
  outer: string[],
  depth: number,
): PlanStep[] | StandInReason {
  const folder = place.files.resolve('.');
  const file = place.files.resolve('package.json');
  const manifest = manifestIn(place.files, folder);
  if (manifest === null) return [failure('code EJSONPARSE', `JSON.parse ${file} is not valid JSON`)];
  if (!manifest) {
    const reason = `enoent Could not read package.json: Error: ENOENT: no such file or directory, open '${file}'`;
    return mayExist(place, file) ? missingFile(place, file) : [{ ...failure('code ENOENT', reason), code: 254 }];
  }
  const scripts = { ...(place.files.stat('server.js') && { start: 'node server.js' }), ...textsOf(manifest.scripts) };
  if (!Object.hasOwn(scripts, name)) return [failure(`Missing script: "${name}"`)];
  const { name: project, version } = textsOf(manifest);
  const steps: PlanStep[] = [];
  for (const event of [`pre${name}`, name, `post${name}`]) {
    const script = ownValue(scripts, event);
    if (!script) continue;
    const commands = simpleCommandsOf(script);
    if (!commands) return { is: 'command', command: script };
    if (event === name) commands.at(-1)!.push(...args);
    steps.push({ prints: `\n> ${project && version ? `${project}@${version} ` : ''}${event}\n> ${script}\n\n` });
    const variables = Object.entries({ lifecycle_event: event, package_name: project, package_version: version });
    const env = [...outer, ...variables.flatMap(([key, value]) => (value ? `npm_${key}=${value}` : []))];
    for (const words of commands) {
      const more = stepsOf(place, words, env, depth);
      if (!Array.isArray(more)) return more;
      // npm hands the script to `sh -c`. See `busybox/first-process.ts`.
      const replacesShell =
        words.find((word) => !/^\w+=/.test(word)) === 'exec' || (words === commands.at(-1) && !hasDash(place));
      if (steps.push(...(replacesShell ? more : more.map(shielded))) > MOST_STEPS && !words.includes('--test'))
        return { is: 'command', command: script };
    }
  }
  return steps;
}

const shielded = (step: PlanStep): PlanStep => ('main' in step ? { ...step, isShielded: true } : step);

const failure = (...lines: string[]) => ({ fails: lines.map((line) => `npm error ${line}\n`).join(''), code: 1 });

/** Follows the imports, and fills in `modules`. A file or a package that is certainly missing is the user's error, which running will show. */
function obstacleTo(place: Place, { main, options, modules }: NodeCommand): StandInReason | null {
  const { files } = place;
  const folder = files.resolve('.');
  const preloads = options.flatMap((option) => /^--(?:require|import)=(.*)/.exec(option)?.[1] ?? []);
  const first = 'file' in main ? [main.file] : 'source' in main ? importsOf(main.source) : [];
  const open = [...preloads, ...first].map((specifier) => ({ specifier, folder }));
  const seen = new Set<string>();
  const packages = new InstalledPackages(place);
  let missing: StandInReason | null = null;
  for (const { specifier, folder } of open) {
    if (!/^[./]/.test(specifier)) {
      const name = packageOf(specifier);
      const isBuiltIn = /^node:/.test(name) || SHADOWED.test(name);
      const own = isBuiltIn ? undefined : packages.find(name, folder);
      const version = isBuiltIn ? '' : installedVersion(place, name, folder);
      if ((own || version) && MONGODB.test(name)) return { is: 'package', name, why: 'mongodb' };
      if (own?.isNative && !BCRYPT.test(name)) return { is: 'package', name, why: 'native' };
      if (own) continue;
      // Installing would not help if another package cannot run at all, so that reason comes first.
      if (version && !PACKAGES.includes(name))
        missing ??= { is: 'package', name, ...(packages.isTooLarge(name, folder) && { why: 'too-large' }) };
      if (version !== null && PRELOADED.test(specifier)) modules[specifier] = version;
      continue;
    }
    const path = files.resolve(specifier.startsWith('/') ? specifier : `${folder}/${specifier}`);
    if (packages.holds(path)) continue;
    const compiled = options.some((option) => option.startsWith('--typescript='))
      ? [path.replace(/(?:\.([cm]?)js)?$/, '.$1ts'), `${path}/index.ts`]
      : [];
    const candidates = [...filesMeantBy(path, textsOf(manifestIn(files, path)).main), ...compiled];
    const file = candidates.find((candidate) => files.read(candidate) !== null);
    if (!file && mayExist(place, path)) return missing ?? missingFile(place, path);
    if (!file || seen.has(files.resolve(file))) continue;
    if (/\.tsx$/.test(file)) return missing ?? { is: 'language' };
    seen.add(files.resolve(file));
    open.push(...importsOf(files.read(file)!).map((next) => ({ specifier: next, folder: parentOf(file) })));
  }
  return missing;
}

/** Beginners install these, but Node.js prefers its own. */
const SHADOWED = /^(crypto|events|fs|https?|os|path|querystring|url|util)$/;
