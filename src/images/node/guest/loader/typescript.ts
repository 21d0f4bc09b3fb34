/** Turns a TypeScript file into JavaScript with the same lines, as Node.js does, or as `tsc` and the tools around it do. */

import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Transpiled, TranspileSettings } from '../../bridge.ts';
import { coded } from '../core/errors.ts';
import { call, native, started } from '../core/host.ts';
import { gap } from '../gaps.ts';
import { fileAt, isPath, nearestManifest } from './resolve.ts';

const NEEDS_CODE: Readonly<Record<string, RegExp>> = {
  enum: /^\s*(export\s+)?(const\s+)?enum\s+\w+\s*\{/m,
  'parameter property': /^\s*constructor\s*\(([^)]*,)?\s*(private|protected|public|readonly)\s+\w/m,
};

/** The paths in it are absolute. */
export interface Config {
  compilerOptions: Record<string, unknown>;
  files?: string[];
  include?: string[];
  exclude?: string[];
  references?: unknown[];
}

function transpile(file: string, text: string, settings: TranspileSettings): string {
  if (/^(export\s+)?namespace\s+\w+\s*\{/m.test(text)) gap('a namespace of TypeScript');
  if (/^\s*@[A-Z]\w*(\(|$)/m.test(text)) gap('decorators');
  const result: Transpiled = JSON.parse(native.transpile(JSON.stringify(settings), text));
  if ('error' in result) throw coded('ERR_INVALID_TYPESCRIPT_SYNTAX', `${file}: ${result.error}`, SyntaxError);
  return result.code;
}

/** Like Node.js, it refuses syntax that would need new code. */
function stripTypes(file: string, text: string): string {
  for (const [what, pattern] of Object.entries(NEEDS_CODE)) {
    const message = `${file}: TypeScript ${what} is not supported in strip-only mode`;
    if (pattern.test(text)) throw coded('ERR_UNSUPPORTED_TYPESCRIPT_SYNTAX', message, SyntaxError);
  }
  return transpile(file, text, { disableESTransforms: true, keepUnusedImports: true });
}

/** Reads a `tsconfig.json`, which may have comments, with those that it extends. */
function readConfig(path: string): Config {
  const text = readFileSync(path, 'utf8').replace(/^\ufeff/, '');
  const {
    extends: bases = [],
    compilerOptions = {},
    ...own
  } = native.evaluate(`(${text.trim() || '{}'}\n)`, path) as Config & {
    extends?: string | string[];
  };
  const absolute = (one: unknown): string => resolve(dirname(path), String(one));
  for (const key of ['files', 'include', 'exclude'] as const) if (own[key]) own[key] = own[key].map(absolute);
  for (const key of ['outDir', 'rootDir'])
    if (compilerOptions[key]) compilerOptions[key] = absolute(compilerOptions[key]);
  const inherited = [bases].flat().map((base): Config => {
    if (isPath(base)) return readConfig(fileAt(absolute(base)) ?? `${absolute(base)}.json`);
    // Simplified: the settings that these packages share stand for each of them.
    if (/^@tsconfig\/node/.test(base)) return { compilerOptions: { module: 'nodenext', target: 'es2022' } };
    return gap(`a tsconfig.json that extends ${base}`);
  });
  const options = Object.assign({}, ...inherited.map((one) => one.compilerOptions), compilerOptions);
  return Object.assign({}, ...inherited, own, { compilerOptions: options });
}

function nearestConfig(folder: string): string | undefined {
  return fileAt(join(folder, 'tsconfig.json')) ?? (folder === '/' ? undefined : nearestConfig(dirname(folder)));
}

const isInModulePackage = (file: string): boolean =>
  /\.m[jt]s$/.test(file) || (!/\.c[jt]s$/.test(file) && nearestManifest(file)?.type === 'module');

/** Compiles a file as `tsc` does with these options. TypeScript 6 has changed their defaults. */
function compile(file: string, text: string, options: Config['compilerOptions']): string {
  const isRecent = !/^\D*[1-5]\b/.test(call('installed', 'typescript', started.cwd) ?? '');
  const target = String(options.target ?? (isRecent ? 'esnext' : 'es5')).toLowerCase();
  const module = String(options.module ?? (/^es[35]$/.test(target) ? 'commonjs' : 'esnext')).toLowerCase();
  const followsNode = module.startsWith('node');
  if (/^(amd|umd|system)$/.test(module)) gap(`the module format ${module}`);
  return transpile(file, text, {
    toCommonJs: followsNode || /\.[cm][jt]s$/.test(file) ? !isInModulePackage(file) : module === 'commonjs',
    keepUnusedImports: options.verbatimModuleSyntax === true,
    // Without this, the fields of a class are assigned in its constructor, and one that has only a type is left out.
    disableESTransforms: Boolean(options.useDefineForClassFields ?? /^es(next|202[2-9]|20[3-9]\d)$/.test(target)),
    enableLegacyTypeScriptModuleInterop: !(options.esModuleInterop ?? (followsNode || isRecent)),
  });
}

let runningOptions: Config['compilerOptions'] | undefined;

/** Compiles a file for `ts-node` or `tsx`, which take its format from `package.json`. */
function compileToRun(file: string, text: string, tool: string): string {
  if (!runningOptions) {
    const path = nearestConfig(started.cwd);
    runningOptions = path ? readConfig(path).compilerOptions : { esModuleInterop: true };
    if (tool === 'tsx' && runningOptions.paths) gap('"paths" in tsconfig.json');
    if (tool === 'ts-node')
      call('write', 'stderr', `swarmscope: ts-node is played by Sucrase, so types are not checked.\n`);
  }
  const interop = tool === 'tsx' && { esModuleInterop: true };
  return compile(file, text, {
    ...runningOptions,
    ...interop,
    module: isInModulePackage(file) ? 'esnext' : 'commonjs',
  });
}

export default { stripTypes, compile, compileToRun, readConfig, nearestConfig };
