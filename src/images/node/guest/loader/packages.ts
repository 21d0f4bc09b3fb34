/** Finds what a name means that is no path. Source: "Resolution algorithm" in Node's manual on ES modules. */

import { dirname, join, resolve } from 'node:path';
import { exports, imports, type Package } from 'resolve.exports';
import { BCRYPT, MONGODB } from '../../dependencies/carried.ts';
import { packageOf } from '../../dependencies/places.ts';
import { coded } from '../core/errors.ts';
import { call } from '../core/host.ts';
import { gap } from '../gaps.ts';
import { fileAt, findBuiltIn, findCarried, findFile, type Manifest, manifestIn, nearestManifest } from './resolve.ts';

type Condition = 'import' | 'require';

/** Returns the first target of an entry in `exports` or `imports`. The library throws if there is none. */
function targetOf(lookUp: typeof exports, manifest: Manifest, entry: string, condition: Condition): string | undefined {
  try {
    return lookUp({ ...manifest, name: manifest.name ?? '' } as Package, entry, {
      require: condition === 'require',
    })?.[0];
  } catch (error) {
    if (error instanceof Error && /^(Missing|No known conditions)/.test(error.message)) return undefined;
    throw error;
  }
}

/** `subpath` is `.`, or begins with `./`. */
function exported(manifest: Manifest, subpath: string, condition: Condition): string | undefined {
  const target = targetOf(exports, manifest, subpath, condition);
  if (target !== undefined) return fileAt(resolve(dirname(manifest.path), target));
  const what =
    subpath === '.' ? 'No "exports" main defined' : `Package subpath '${subpath}' is not defined by "exports"`;
  throw coded('ERR_PACKAGE_PATH_NOT_EXPORTED', `${what} in ${manifest.path}`);
}

function imported(specifier: string, folder: string, condition: Condition): string | undefined {
  const manifest = nearestManifest(join(folder, 'any'));
  if (!manifest?.imports && condition === 'require') return undefined;
  const target = manifest && targetOf(imports as typeof exports, manifest, specifier, condition);
  if (!manifest || target === undefined) {
    const where = manifest ? ` in package ${manifest.path}` : '';
    throw coded(
      'ERR_PACKAGE_IMPORT_NOT_DEFINED',
      `Package import specifier "${specifier}" is not defined${where}`,
      TypeError,
    );
  }
  const own = dirname(manifest.path);
  return target.startsWith('./') ? fileAt(resolve(own, target)) : findPackage(target, own, condition);
}

/** Returns a file, a name for `loadProvided`, or nothing. The project's own copy of a package wins over ours. */
export function findPackage(specifier: string, folder: string, condition: Condition): string | undefined {
  const builtIn = findBuiltIn(specifier);
  if (builtIn) return builtIn;
  if (specifier.startsWith('#')) return imported(specifier, folder, condition);
  const name = packageOf(specifier);
  const subpath = `.${specifier.slice(name.length)}`;
  const root = call('packageFolder', name, folder);
  if (root === null) {
    const carried = findCarried(specifier, folder);
    const own = carried ? undefined : nearestManifest(join(folder, 'any'));
    return own?.name === name && own.exports ? exported(own, subpath, condition) : carried;
  }
  if (MONGODB.test(name)) gap('MongoDB');
  if (BCRYPT.test(name) && subpath === '.') return `npm:part/${name}`;
  const manifest = manifestIn(root);
  if (manifest?.exports) return exported(manifest, subpath, condition);
  // An ES module must name a file within a package exactly.
  return (condition === 'require' || subpath === '.' ? findFile : fileAt)(resolve(root, subpath));
}
