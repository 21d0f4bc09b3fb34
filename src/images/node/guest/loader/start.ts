/** Starts the program, as the command `node` does. */

import { join } from 'node:path';
import { call, handlers, library, majorVersion, native, started } from '../core/host.ts';
import { defineLazily } from '../core/lazy.ts';
import { forgetRejections, lifecycle } from '../core/loop.ts';
import { reword } from '../core/v8-words.ts';
import output from '../modules/console.ts';
import {
  compile,
  formatOf,
  hasModuleSyntax,
  loadFile,
  newModule,
  notFound,
  prepared,
  readCode,
  requireFor,
} from './commonjs.ts';
import { importFile, moduleSource } from './es-modules.ts';
import { fileAt, findFile } from './resolve.ts';

const EVAL = '[eval]';

/** Node's exit codes. */
const INVALID_ARGUMENT = 9;
const UNSETTLED_AWAIT = 13;

/** `node -e` has these as globals. */
const EVAL_MODULES = ['assert', 'dns', 'events', 'fs', 'http', 'https', 'net', 'os', 'path', 'stream', 'url', 'util'];

const SINCE_18 = ['fetch', 'FormData', 'Headers', 'Request', 'Response'];

function valuesOf(option: string): string[] {
  return started.options.filter((one) => one.startsWith(`${option}=`)).map((one) => one.slice(option.length + 1));
}

function readEnvFiles(): void {
  const exists = (path: string): boolean => fileAt(path.startsWith('/') ? path : join(started.cwd, path)) !== undefined;
  for (const path of valuesOf('--env-file').filter((one) => !exists(one))) {
    call('write', 'stderr', `node: ${path}: not found\n`);
    call('exit', INVALID_ARGUMENT);
  }
  // The last file wins, and loading never replaces a variable.
  for (const path of [...valuesOf('--env-file'), ...valuesOf('--env-file-if-exists').filter(exists)].reverse())
    process.loadEnvFile(path);
}

/** The commonest error in an ES module is a name that only CommonJS has. */
function explainScope(error: unknown): void {
  if (!(error instanceof ReferenceError)) return;
  const name = /^(require|module|exports|__filename|__dirname) is not defined$/.exec(error.message)?.[1];
  const advice = name === 'require' ? ', you can use import instead' : '';
  if (name) reword(error, `${error.message} in ES module scope${advice}`);
}

function awaitMain(evaluation: Promise<unknown>): void {
  evaluation.catch((error) => {
    forgetRejections(error);
    explainScope(error);
    lifecycle.uncaught(error);
  });
  const { exit } = lifecycle;
  lifecycle.exit = () => {
    if (native.promiseState(evaluation) === 'pending' && process.exitCode === undefined) {
      call('write', 'stderr', 'Warning: Detected unsettled top-level await\n');
      process.exitCode = UNSETTLED_AWAIT;
    }
    exit();
  };
  // An ES module runs as a promise job, so the jobs that it has queued come before its ticks.
  native.runJobs();
}

/** QuickJS cannot only parse an ES module, so its first import fails before anything is loaded. */
function check(file: string): void {
  const text = readCode(file);
  if (formatOf(file) !== 'module') return void compile(file, text);
  try {
    native.evaluateModule(prepared(file, text, "import 'node:checked';"), file);
  } catch (error) {
    if ((error as { code?: string }).code !== 'ERR_UNKNOWN_BUILTIN_MODULE') throw error;
  }
}

function runFile(path: string): void {
  const file = findFile(path);
  if (file === undefined) throw notFound(path, null);
  if (started.options.includes('--check')) check(file);
  else if (formatOf(file) === 'module') awaitMain(importFile(file));
  else loadFile(file, null, true);
}

handlers.start = (start) => {
  Object.assign(started, start, { atMs: call('now') });
  Object.assign(process.env, start.env);
  const { main } = start;
  process.argv.push(...('file' in main ? [main.file] : []), ...start.args);
  readEnvFiles();
  if (majorVersion() < 18) for (const name of SINCE_18) Reflect.deleteProperty(globalThis, name);
  if (!/^((Etc\/)?(UTC|GMT)0?)?$/.test(process.env.TZ ?? '')) call('gap', `The time zone ${process.env.TZ}`);
  const module = newModule(join(start.cwd, EVAL), null);
  const require = requireFor(module);
  for (const name of [...valuesOf('--require'), ...valuesOf('--import')]) require(name);
  if ('file' in main) return runFile(main.file);
  if ('tool' in main) return library<(args: string[]) => void>(`part/${main.tool}`)(start.args);

  defineLazily(globalThis, Object.fromEntries(EVAL_MODULES.map((name) => [name, () => require(name)])), false);
  if (valuesOf('--input-type').includes('module') || hasModuleSyntax(EVAL, main.source))
    return awaitMain(native.evaluateModule(moduleSource(module.filename, main.source), module.filename));
  Object.assign(globalThis, { require, module, exports: module.exports, __filename: EVAL, __dirname: '.' });
  const value = native.evaluate(prepared(EVAL, main.source, ''), EVAL);
  if (main.prints) output.log(value);
};
