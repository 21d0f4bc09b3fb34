/** Finds what a `require` or an `import` means. */

import { dirname, join, resolve } from 'node:path';
import { coded } from '../core/errors.ts';
import { call, library } from '../core/host.ts';
import { gap } from '../gaps.ts';
import { BUILT_IN, FROM_NPM } from '../library.ts';
import { fillRealNames, isRealModule } from '../real-names.ts';

export interface Manifest {
  path: string;
  type?: string;
  main?: string;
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

function manifestIn(folder: string): Manifest | undefined {
  const path = fileAt(join(folder, 'package.json'));
  if (path === undefined) return undefined;
  const text = readSource(path);
  try {
    return { ...JSON.parse(text), path };
  } catch (cause) {
    throw coded('ERR_INVALID_PACKAGE_CONFIG', `Invalid package config ${path}.`, Error, { cause });
  }
}

export function nearestManifest(path: string): Manifest | undefined {
  const folder = dirname(path);
  return manifestIn(folder) ?? (folder === '/' ? undefined : nearestManifest(folder));
}

const withExtension = (path: string): string | undefined =>
  fileAt(path) ?? fileAt(`${path}.js`) ?? fileAt(`${path}.json`);

/** As `require` does, it adds an extension or looks into a folder. */
export function findFile(path: string): string | undefined {
  const file = withExtension(path);
  if (file !== undefined) return file;
  const main = manifestIn(path)?.main;
  const named = main && (withExtension(resolve(path, main)) ?? withExtension(resolve(path, main, 'index')));
  return named || withExtension(join(path, 'index'));
}

export const isPath = (specifier: string): boolean => /^(\/|\.\.?(\/|$))/.test(specifier);

export const packageOf = (specifier: string): string => /^(@[^/]*\/)?[^/]*/.exec(specifier)![0];

/** Returns the highest major version that a range such as `^4.18.2` allows. */
export function majorOf(range: string): number {
  return Number(/^[\s^~=v]*(\d+)/.exec(range)?.[1] ?? Number.POSITIVE_INFINITY);
}

/** Returns `node:NAME` or `npm:ENTRY`, or nothing if no such package is installed for the code in that folder. */
export function findProvided(specifier: string, folder: string): string | undefined {
  const builtIn = specifier.replace(/^node:/, '');
  if (isRealModule(builtIn) && !NEEDS_PREFIX.test(specifier)) return `node:${builtIn}`;
  if (builtIn !== specifier) throw coded('ERR_UNKNOWN_BUILTIN_MODULE', `No such built-in module: ${specifier}`);
  if (specifier.startsWith('#')) gap('the field "imports" of package.json');
  const name = packageOf(specifier);
  const range = call('installed', name, folder);
  if (range === null) return undefined;
  const entry = specifier.replace(/\.js$/, '');
  if (!Object.hasOwn(FROM_NPM, entry)) gap(`the package ${specifier}`);
  const major = majorOf(range);
  const older = Object.keys(FROM_NPM).find((key) => key.startsWith(`${entry}@`) && major <= Number(key.split('@')[1]));
  return `npm:${older ?? entry}`;
}

const builtIns = new Map<string, object>();

/** `name` is a result of `findProvided`. */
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
