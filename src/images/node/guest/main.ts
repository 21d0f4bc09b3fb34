/** Makes QuickJS look like Node.js, and hands the host its side of the bridge. */

import type { Guest } from '../bridge.ts';
import './core/stack-traces.ts';
import './globals.ts';
import { deliver, rejected } from './core/loop.ts';
import { loadModule, resolveModule } from './loader/es-modules.ts';
import { findPackage } from './loader/packages.ts';
import { getBuiltinModule, loadProvided } from './loader/resolve.ts';
import './loader/start.ts';
import './core/probes.ts';
import { describeVariables } from './core/variables.ts';

Object.assign(process, { getBuiltinModule });

const preload = (specifier: string): void => void loadProvided(findPackage(specifier, '/', 'require')!);

const guest: Guest = { deliver, preload, rejected, resolveModule, loadModule, describeVariables };
Object.assign(globalThis, { guest });
