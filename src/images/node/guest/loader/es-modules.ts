/** `import`. QuickJS links and runs ES modules itself. Anything else gets a module that only passes on its exports. */

import { dirname, resolve } from 'node:path';
import { packageOf } from '../../dependencies/places.ts';
import { coded } from '../core/errors.ts';
import { pathOfUrl } from '../core/file-url.ts';
import { call, library, native, started } from '../core/host.ts';
import { forgetRejections } from '../core/loop.ts';
import { formatOf, loader, loadFile, prepared, readCode } from './commonjs.ts';
import { findPackage } from './packages.ts';
import { fileAt, findFile, isInPackage, isPath, loadProvided, readSource, typeScriptTool } from './resolve.ts';

/** How the sources that are written here reach `helpers`. */
const KEY = 'swarmscope.modules';
const HELPERS = `globalThis[Symbol.for('${KEY}')]`;

/** Importing it has an effect, so it must wait for its turn. */
const RUNS_IN_ORDER = 'npm:dotenv/config';

const urlOf = (name: string): string => (name.startsWith('/') ? `file://${encodeURI(name)}` : name);

const namespaces = new Map<string, Record<string, unknown>>();

const helpers = {
  namespaces,
  exportsOf: (name: string): unknown => (name.startsWith('/') ? loadFile(name, null) : loadProvided(name)),
  describe(meta: object, filename: string): void {
    Object.assign(meta, {
      dirname: dirname(filename),
      filename,
      main: filename === findFile(process.argv[1] ?? '/'),
      resolve: (specifier: string) => urlOf(resolveModule(filename, specifier)),
      url: urlOf(filename),
    });
  },
};
Object.defineProperty(globalThis, Symbol.for(KEY), { value: helpers });

export function resolveModule(importer: string, specifier: string): string {
  const folder = importer.startsWith('/') ? dirname(importer) : started.cwd;
  const wanted = pathOfUrl(specifier);
  if (!isPath(wanted)) {
    const name = findPackage(wanted, folder, 'import');
    if (name !== undefined) return name;
    const root = call('packageFolder', packageOf(wanted), folder);
    if (root !== null) return resolveModule(importer, root + wanted.slice(packageOf(wanted).length));
    throw coded('ERR_MODULE_NOT_FOUND', `Cannot find package '${packageOf(wanted)}' imported from ${importer}`);
  }
  const path = resolve(folder, wanted);
  const file = typeScriptTool() ? findFile(path) : fileAt(path);
  if (file !== undefined) return file;
  if (!call('stat', path).error) {
    const message = `Directory import '${path}' is not supported resolving ES modules imported from ${importer}`;
    throw coded('ERR_UNSUPPORTED_DIR_IMPORT', message);
  }
  const hint = fileAt(`${path}.js`) ? `\nDid you mean to import "${specifier}.js"?` : '';
  throw coded('ERR_MODULE_NOT_FOUND', `Cannot find module '${path}' imported from ${importer}${hint}`);
}

/** Simplified: Node.js finds fewer of a CommonJS file's names, so some imports work here that it refuses. */
function namesInCommonJs(text: string): string[] {
  const assigned = [...text.matchAll(/\bexports\.([\w$]+)\s*=/g)].map(([, name]) => name!);
  const literal = /\bmodule\.exports\s*=\s*\{([^}]*)/.exec(text)?.[1] ?? '';
  return [...assigned, ...[...literal.matchAll(/(?:^|,)\s*([\w$]+)/g)].map(([, name]) => name!)];
}

/** Finds a package's names as Node.js does, which also follows a file that only passes on another. */
function namesInPackage(file: string, seen = new Set<string>()): string[] {
  if (seen.size === seen.add(file).size || formatOf(file) !== 'commonjs') return [];
  const { exports, reexports } = library<typeof import('cjs-module-lexer')>('part/export-names').parse(
    readSource(file),
  );
  const others = reexports.flatMap((specifier) => {
    const folder = dirname(file);
    return (isPath(specifier) ? findFile(resolve(folder, specifier)) : findPackage(specifier, folder, 'require')) ?? [];
  });
  return [
    ...exports,
    ...others.flatMap((name) => (name.startsWith('/') ? namesInPackage(name, seen) : providedNames(name))),
  ];
}

/** Leaves out a package's hidden getters. Those of Express 4 throw, for the middleware that it no longer has. */
function providedNames(name: string): string[] {
  const all = Object.entries(Object.getOwnPropertyDescriptors(loadProvided(name)));
  return all.flatMap(([key, { get, enumerable }]) => (get && !enumerable && name.startsWith('npm:') ? [] : key));
}

function passingOn(name: string, names: readonly string[]): string {
  const named = [...new Set(names)]
    .filter((one) => !['default', 'arguments', 'caller'].includes(one))
    .map(
      (one, index) => `const $${index} = all[${JSON.stringify(one)}]; export { $${index} as ${JSON.stringify(one)} };`,
    );
  return `const all = ${HELPERS}.exportsOf(${JSON.stringify(name)}); export default all; ${named.join('')}`;
}

export function moduleSource(file: string, text: string): string {
  const start = text.includes('import.meta') ? `${HELPERS}.describe(import.meta, ${JSON.stringify(file)});` : '';
  return prepared(file, text, start, 'module');
}

export function loadModule(name: string): string {
  if (name === RUNS_IN_ORDER) return passingOn(name, []);
  if (!name.startsWith('/')) return passingOn(name, providedNames(name));
  const format = formatOf(name);
  if (format === 'module') return moduleSource(name, readCode(name));
  if (format === 'json') return passingOn(name, []);
  return passingOn(name, isInPackage(name) ? namesInPackage(name) : namesInCommonJs(readSource(name)));
}

/** Runs the file up to its first `await`. */
export function importFile(file: string): Promise<unknown> {
  const name = JSON.stringify(file);
  return native.evaluateModule(`import * as all from ${name}; ${HELPERS}.namespaces.set(${name}, all);`, 'node:import');
}

/** An ES module can choose what `require` returns. Otherwise a default export is marked, for compiled code. */
function required(namespace: Record<string, unknown>): unknown {
  if ('module.exports' in namespace) return namespace['module.exports'];
  if (!('default' in namespace) || '__esModule' in namespace) return namespace;
  const getters = Object.keys(namespace).map((key) => [key, { get: () => namespace[key], enumerable: true }]);
  return Object.create(null, { __esModule: { value: true }, ...Object.fromEntries(getters) });
}

const requiredModules = new Map<string, unknown>();

loader.requireEsModule = (file) => {
  if (requiredModules.has(file)) return requiredModules.get(file);
  const evaluation = importFile(file);
  if (namespaces.has(file)) return requiredModules.set(file, required(namespaces.get(file)!)).get(file);
  if (native.promiseState(evaluation) === 'rejected') {
    const error = native.promiseResult(evaluation);
    forgetRejections(error);
    throw error;
  }
  const message = 'require() cannot be used on an ESM graph with top-level await. Use import() instead.';
  throw coded('ERR_REQUIRE_ASYNC_MODULE', message);
};
