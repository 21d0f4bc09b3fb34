/** Plays `tsc`. Simplified: it checks no types, and writes neither declarations nor source maps. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { importsOf } from '../../imports.ts';
import { call, started } from '../core/host.ts';
import { gap } from '../gaps.ts';
import { fileAt, findFile, isPath, typeScriptFileFor } from '../loader/resolve.ts';
import typescript, { type Config } from '../loader/typescript.ts';

const TAKES_VALUE = /^(p|project|outDir|rootDir|module|m|target|t|moduleResolution|lib|types)$/;
const SHORT: Readonly<Record<string, string>> = { p: 'project', m: 'module', t: 'target', b: 'build' };
const NOT_PLAYED = ['watch', 'w', 'init', 'version', 'v', 'outFile', 'rewriteRelativeImportExtensions'];

const NOTICE = 'swarmscope: tsc is played by Sucrase, so types are not checked. A real build fails if one is wrong.\n';

/** Ends the command with one of tsc's own errors. */
class Refusal extends Error {}

function readArguments(given: readonly string[]): { options: Config['compilerOptions']; files: string[] } {
  const args = [...given];
  const options: Config['compilerOptions'] = {};
  const files: string[] = [];
  for (let word = args.shift(); word !== undefined; word = args.shift()) {
    const name = /^--?(.*)/.exec(word)?.[1];
    if (name === undefined) files.push(resolve(word));
    else if (TAKES_VALUE.test(name))
      options[SHORT[name] ?? name] = name.endsWith('Dir') ? resolve(args.shift()!) : args.shift();
    else options[SHORT[name] ?? name] = /^(true|false)$/.test(args[0] ?? '') ? args.shift() === 'true' : true;
  }
  return options.build ? { options: { ...options, project: files[0] }, files: [] } : { options, files };
}

function configFor(project: unknown): Config {
  const given = project === undefined ? undefined : resolve(String(project));
  const path = given ? (fileAt(given) ?? fileAt(join(given, 'tsconfig.json'))) : typescript.nearestConfig(started.cwd);
  if (!path)
    throw new Refusal(
      `error TS5057: Cannot find a tsconfig.json file at the specified directory: '${given ?? started.cwd}'.`,
    );
  const config = typescript.readConfig(path);
  return { ...(!config.files && { include: [dirname(path)] }), ...config };
}

/** A pattern also matches all that is below it. */
function matcherOf(patterns: readonly string[]): (path: string) => boolean {
  const wildcards: Record<string, string> = { '/**': '(/[^/]+)*', '*': '[^/]*', '?': '[^/]' };
  const sources = patterns.map((one) =>
    one.replace(/\/\*\*|[^\w/]/g, (part) => wildcards[part] ?? `\\${part}`).replace(/\/$/, ''),
  );
  const pattern = new RegExp(`^(${sources.join('|')})(/|$)`);
  return (path) => patterns.length > 0 && pattern.test(path);
}

function filesBelow(path: string): string[] {
  if (fileAt(path)) return [path];
  const names = call('list', path);
  return (names.error ? [] : names.value)
    .filter((name) => name !== 'node_modules' && !name.startsWith('.'))
    .flatMap((name) => filesBelow(join(path, name)));
}

/** Returns the texts of the files that the configuration names, and of those that they import. */
function sourcesOf({ compilerOptions: options, files = [], include = [], exclude }: Config): Map<string, string> {
  const isSource = (path: string): boolean =>
    !/\.d\.[cm]?ts$/.test(path) && (options.allowJs ? /\.[cm]?[jt]sx?$/ : /\.[cm]?tsx?$/).test(path);
  const [isIncluded, isExcluded] = [
    matcherOf(include),
    matcherOf(exclude ?? (options.outDir ? [String(options.outDir)] : [])),
  ];
  const found = include.flatMap((pattern) => filesBelow(pattern.replace(/\/[^/]*[*?].*/, '') || '/'));
  const paths = new Set([...files, ...found.filter((path) => isIncluded(path) && !isExcluded(path))].filter(isSource));
  const sources = new Map<string, string>();
  for (const path of paths) {
    if (!fileAt(path)) throw new Refusal(`error TS6053: File '${path}' not found.`);
    if (path.endsWith('x')) gap('JSX');
    sources.set(path, readFileSync(path, 'utf8').replace(/^\ufeff/, ''));
    for (const specifier of importsOf(sources.get(path)!).filter(isPath)) {
      const wanted = resolve(dirname(path), specifier);
      const file = typeScriptFileFor(wanted) ?? findFile(wanted);
      if (
        file &&
        (isSource(file) ||
          (file.endsWith('.json') && options.resolveJsonModule !== false && !isRequired(sources.get(path)!, specifier)))
      )
        paths.add(file);
    }
  }
  if (sources.size === 0) throw new Refusal('error TS18003: No inputs were found in config file.');
  return sources;
}

/** tsc does not follow a call of `require`. */
const isRequired = (source: string, specifier: string): boolean =>
  [`'`, `"`].some((quote) => source.includes(`require(${quote}${specifier}`));

function commonFolder(paths: readonly string[]): string {
  let folder = dirname(paths[0]!);
  while (folder !== '/' && !paths.every((path) => path.startsWith(`${folder}/`))) folder = dirname(folder);
  return folder;
}

function build(args: readonly string[]): void {
  const given = readArguments(args);
  const config =
    given.files.length > 0 ? { compilerOptions: {}, files: given.files } : configFor(given.options.project);
  const options = { ...config.compilerOptions, ...given.options };
  for (const name of NOT_PLAYED) if (options[name]) gap(`tsc --${name}`);
  if (options.build && config.references?.length) gap('the references of a tsconfig.json');
  const sources = sourcesOf({ ...config, compilerOptions: options });
  const root = String(options.rootDir ?? commonFolder([...sources.keys()]));
  for (const [path, text] of sources) {
    const code = path.endsWith('.json') ? text : typescript.compile(path, text, options);
    const target = (options.outDir ? join(String(options.outDir), relative(root, path)) : path).replace(/ts$/, 'js');
    if (options.noEmit || options.emitDeclarationOnly || target === path) continue;
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, code);
  }
}

export default function tsc(args: readonly string[]): void {
  try {
    build(args);
    call('write', 'stdout', NOTICE);
  } catch (error) {
    if (!(error instanceof Refusal || error instanceof SyntaxError)) throw error;
    call('write', 'stdout', `${error.message}\n`);
    process.exitCode = 2;
  }
}
