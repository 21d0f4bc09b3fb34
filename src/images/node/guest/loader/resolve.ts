/** Finds what a `require` or an `import` means. */

import { dirname, join, resolve } from 'node:path';
import { packageOf } from '../../dependencies/places.ts';
import { coded } from '../core/errors.ts';
import { call, library, started } from '../core/host.ts';
import { gap } from '../gaps.ts';
import { BUILT_IN, FROM_NPM } from '../library.ts';
import { fillRealNames, isRealModule } from '../real-names.ts';

export interface Manifest {
  path: string;
  type?: string;
  main?: string;
  name?: string;
  exports?: unknown;
  imports?: unknown;
}

/** Without `node:`, these are packages. */
const NEEDS_PREFIX = /^(ffi|quic|sea|sqlite|test)\b/;

export function readSource(path: string): string {
  const file = call('readFile', path);
  if (file.error) return library<typeof import('node:fs')>('fs').readFileSync(path, 'utf8');
  return file.value.replace(/^\uFEFF/, '');
}

/** Returns the path without symbolic links, if it is a file. */
export function fileAt(path: string): string | undefined {
  const status = call('stat', path);
  return status.error || status.value.isFolder ? undefined : status.value.realPath;
}

/** The files of packages never change. */
export const isInPackage = (path: string): boolean => path.includes('/node_modules/');

const packageManifests = new Map<string, Manifest | undefined>();

export function manifestIn(folder: string): Manifest | undefined {
  if (!isInPackage(folder)) return readManifest(folder);
  if (!packageManifests.has(folder)) packageManifests.set(folder, readManifest(folder));
  return packageManifests.get(folder);
}

function readManifest(folder: string): Manifest | undefined {
  const path = fileAt(join(folder, 'package.json'));
  if (path === undefined) return undefined;
  const text = readSource(path);
  try {
    const { type, main, name, exports, imports } = JSON.parse(text) ?? {};
    return { path, type, main, name, exports, imports };
  } catch (cause) {
    throw coded('ERR_INVALID_PACKAGE_CONFIG', `Invalid package config ${path}.`, Error, { cause });
  }
}

export function nearestManifest(path: string): Manifest | undefined {
  const folder = dirname(path);
  return manifestIn(folder) ?? (folder === '/' ? undefined : nearestManifest(folder));
}

/** Returns `ts-node` or `tsx`, if one of them runs the program. */
export const typeScriptTool = (): string | undefined =>
  started.options?.find((option) => option.startsWith('--typescript='))?.split('=')[1];

/** TypeScript's imports lack an extension, or have that of the compiled file. */
export const typeScriptFileFor = (path: string): string | undefined =>
  fileAt(path.replace(/(?:\.([cm]?)[jt]s)?$/, '.$1ts')) ?? fileAt(join(path, 'index.ts'));

const withExtension = (path: string): string | undefined =>
  fileAt(path) ?? fileAt(`${path}.js`) ?? fileAt(`${path}.json`) ?? (typeScriptTool() && typeScriptFileFor(path));

/** As `require` does, it adds an extension or looks into a folder. */
export const findFile = (path: string): string | undefined => withExtension(path) ?? findInFolder(path);

export function findInFolder(path: string): string | undefined {
  const main = manifestIn(path)?.main;
  const named = main && (withExtension(resolve(path, main)) ?? withExtension(resolve(path, main, 'index')));
  return named || withExtension(join(path, 'index'));
}

export const isPath = (specifier: string): boolean => /^(\/|\.\.?(\/|$))/.test(specifier);

/** Returns the highest major version that a range such as `^4.18.2` allows. */
export function majorOf(range: string): number {
  return Number(/^[\s^~=v]*(\d+)/.exec(range)?.[1] ?? Number.POSITIVE_INFINITY);
}

/** Returns `node:NAME`, or nothing if this is none of Node's own modules. */
export function findBuiltIn(specifier: string): string | undefined {
  const builtIn = specifier.replace(/^node:/, '');
  if (isRealModule(builtIn) && !NEEDS_PREFIX.test(specifier)) return `node:${builtIn}`;
  if (builtIn !== specifier) throw coded('ERR_UNKNOWN_BUILTIN_MODULE', `No such built-in module: ${specifier}`);
  return undefined;
}

/** Returns `npm:ENTRY`, or nothing if no such package is installed for the code in that folder. */
export function findCarried(specifier: string, folder: string): string | undefined {
  const name = packageOf(specifier);
  const range = call('installed', name, folder);
  if (range === null) return undefined;
  const entry = specifier.replace(/\.js$/, '');
  if (!Object.hasOwn(FROM_NPM, entry))
    gap(`the package ${specifier} without its files (run \`npm install\` in your folder, and drop it again)`);
  const major = majorOf(range);
  const older = Object.keys(FROM_NPM).find((key) => key.startsWith(`${entry}@`) && major <= Number(key.split('@')[1]));
  return `npm:${older ?? entry}`;
}

const builtIns = new Map<string, object>();

/** `name` is a result of `findBuiltIn` or `findCarried`. */
export function loadProvided(name: string): object {
  if (name.startsWith('npm:')) return library(name.slice('npm:'.length));
  const module = name.slice('node:'.length);
  if (!builtIns.has(module))
    builtIns.set(module, fillRealNames(module, Object.hasOwn(BUILT_IN, module) ? library<object>(module) : {}));
  return builtIns.get(module)!;
}

/** `process.getBuiltinModule`. */
export function getBuiltinModule(name: string): object | undefined {
  const module = name.replace(/^node:/, '');
  return isRealModule(module) ? loadProvided(`node:${module}`) : undefined;
}
