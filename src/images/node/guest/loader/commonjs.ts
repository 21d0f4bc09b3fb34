/** `require`, and the program's CommonJS and JSON files. */

import { dirname, extname, resolve } from 'node:path';
import { coded, wrongType } from '../core/errors.ts';
import { library, majorVersion, native } from '../core/host.ts';
import { instrumented } from '../core/sites.ts';
import { sources } from '../core/stack-traces.ts';
import { reword } from '../core/v8-words.ts';
import { gap } from '../gaps.ts';
import { findPackage } from './packages.ts';
import {
  findFile,
  findInFolder,
  isInPackage,
  isPath,
  loadProvided,
  nearestManifest,
  readSource,
  typeScriptTool,
} from './resolve.ts';

export interface Module {
  id: string;
  path: string;
  filename: string;
  exports: unknown;
  loaded: boolean;
  parent: Module | null;
  children: Module[];
  require(specifier: string): unknown;
}

type Wrapper = (exports: unknown, require: unknown, module: Module, file: string, folder: string) => void;

const WRAPPER_START = '(function (exports, require, module, __filename, __dirname) {';
const IMPORT_OR_EXPORT = /^\s*(import\b\s*[\w{*'"]|export\s)|\bimport\.meta\b/m;

/** Packages read its keys, and some add a loader that they never need. */
const extensions: Record<string, unknown> = { '.js': loadFile, '.json': loadFile, '.node': loadFile };

const cache: Record<string, Module> = Object.create(null);

/** `main` is the module that was started, unless that is an ES module. `es-modules.ts` provides the other. */
export const loader = {} as { main?: Module; requireEsModule(file: string): unknown };

/**
 * Returns the source to compile, and keeps the program's own for stack traces. `start` is added to its first line. With a
 * `format`, the file is about to run, and gets its probes.
 */
export function prepared(file: string, text: string, start: string, format?: 'commonjs' | 'module'): string {
  const isOwn = !isInPackage(file);
  const { code = text, shifts = {} } = isOwn && format ? instrumented(file, text, format === 'module') : {};
  sources.set(file, { text: isOwn ? text : '', shift: start.length, shifts });
  return start + code.replace(/^#!/, '//');
}

export function compile(file: string, text: string, format?: 'commonjs'): Wrapper {
  return native.evaluate(`${prepared(file, text, WRAPPER_START, format)}\n})`, file) as Wrapper;
}

/** Node.js has looked at the syntax of a file without a type since 20.19. */
const detectsSyntax = (): boolean => majorVersion() >= 20;

/** Node.js has stripped types since 22.18. */
const stripsTypes = (file: string): boolean =>
  /\.[cm]?ts$/.test(file) && (majorVersion() >= 22 || typeScriptTool() !== undefined);

export function readCode(file: string): string {
  const text = readSource(file);
  if (!stripsTypes(file)) return text;
  const { compileToRun, stripTypes } = library<typeof import('./typescript.ts').default>('part/typescript');
  const tool = typeScriptTool();
  return tool ? compileToRun(file, text, tool) : stripTypes(file, text);
}

/** Whether a source that nothing marks as an ES module can only be one. */
export function hasModuleSyntax(file: string, text: string): boolean {
  // Searching a package's large files would take longer than compiling them.
  if (isInPackage(file) && (text.includes('module.exports') || text.includes('exports.'))) return false;
  if (!detectsSyntax() || !(IMPORT_OR_EXPORT.test(text) || /\bawait\b/.test(text))) return false;
  try {
    compile(file, text);
    return false;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const line = Number(/:(\d+):\d+\)?$/m.exec(String(error.stack))?.[1]);
    return IMPORT_OR_EXPORT.test(text) || /\bawait\b/.test(text.split('\n')[line - 1] ?? '');
  }
}

export function formatOf(file: string, read = (): string => readCode(file)): 'commonjs' | 'module' | 'json' {
  const extension = stripsTypes(file) ? extname(file).replace('ts', 'js') : extname(file);
  if (extension === '.node') gap('.node files');
  if (extension === '.json') return 'json';
  if (extension === '.cjs') return 'commonjs';
  if (extension === '.mjs') return 'module';
  const type = nearestManifest(file)?.type;
  if (type === 'module' && /^\.[cm]?ts$/.test(extension))
    throw coded('ERR_UNKNOWN_FILE_EXTENSION', `Unknown file extension "${extension}" for ${file}`, TypeError);
  if (type === 'module' || type === 'commonjs') return type;
  return hasModuleSyntax(file, read()) ? 'module' : 'commonjs';
}

export function notFound(specifier: string, parent: Module | null): Error {
  const requireStack: string[] = [];
  for (let module = parent; module; module = module.parent) requireStack.push(module.filename);
  const trail = parent ? `\nRequire stack:\n- ${requireStack.join('\n- ')}` : '';
  return coded('MODULE_NOT_FOUND', `Cannot find module '${specifier}'${trail}`, Error, { requireStack });
}

function requireOfModule(this: Module, specifier: string): unknown {
  return requireFor(this)(specifier);
}

export function newModule(filename: string, parent: Module | null): Module {
  return {
    id: filename,
    path: dirname(filename),
    filename,
    exports: {},
    loaded: false,
    parent,
    children: [],
    require: requireOfModule,
  };
}

/** A path that ends with a slash or a dot means a folder, even if a file has its name. */
function findPath(folder: string, specifier: string): string | undefined {
  const path = resolve(folder, specifier);
  return /(^|\/)\.{0,2}$/.test(specifier) ? findInFolder(path) : findFile(path);
}

export function requireFor(module: Module): (specifier: string) => unknown {
  const found = new Map<string, string>();
  function find(specifier: string): string {
    if (typeof specifier !== 'string') throw wrongType('id', 'of type string', specifier);
    const name =
      found.get(specifier) ??
      (isPath(specifier) ? findPath(module.path, specifier) : findPackage(specifier, module.path, 'require'));
    if (name === undefined) throw notFound(specifier, module);
    found.set(specifier, name);
    return name;
  }
  function require(specifier: string): unknown {
    const name = find(specifier);
    if (!name.startsWith('/')) return loadProvided(name);
    const hasOwnLoader = (extensions[name.slice(name.lastIndexOf('.'))] ?? loadFile) !== loadFile;
    if (hasOwnLoader && !stripsTypes(name)) gap('require.extensions');
    return loadFile(name, module);
  }
  return Object.assign(require, { resolve: find, cache, main: loader.main, extensions });
}

function parseJson(file: string, text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new SyntaxError(`${file}: ${(error as Error).message}`);
  }
}

function run(module: Module, text: string): void {
  const { exports, filename, path } = module;
  let wrapper: Wrapper;
  try {
    wrapper = compile(filename, text, 'commonjs');
  } catch (error) {
    if (!(error instanceof SyntaxError) || !IMPORT_OR_EXPORT.test(text)) throw error;
    process.emitWarning('To load an ES module, set "type": "module" in the package.json or use the .mjs extension.');
    throw reword(error, 'Cannot use import statement outside a module');
  }
  wrapper.call(exports, exports, requireFor(module), module, filename, path);
}

/** Returns the file's exports. */
export function loadFile(file: string, parent: Module | null, isMain = false): unknown {
  if (cache[file]) return cache[file].exports;
  let code: string | undefined;
  const read = (): string => (code ??= readCode(file));
  const format = formatOf(file, read);
  if (format === 'module') {
    if (!detectsSyntax()) throw coded('ERR_REQUIRE_ESM', `require() of ES Module ${file} not supported.`);
    return loader.requireEsModule(file);
  }
  const module = newModule(file, parent);
  if (isMain) loader.main = Object.assign(module, { id: '.' });
  cache[file] = module;
  try {
    if (format === 'json') module.exports = parseJson(file, readSource(file));
    else run(module, read());
    module.loaded = true;
  } finally {
    if (!module.loaded) delete cache[file];
  }
  parent?.children.push(module);
  return module.exports;
}
