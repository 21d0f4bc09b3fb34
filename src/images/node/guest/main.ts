/** Makes QuickJS look like Node.js, and hands the host its side of the bridge. */

import type { Guest } from '../bridge.ts';
import './core/stack-traces.ts';
import './globals.ts';
import { deliver, rejected } from './core/loop.ts';
import { loadModule, resolveModule } from './loader/es-modules.ts';
import './loader/start.ts';

const guest: Guest = { deliver, rejected, resolveModule, loadModule };
Object.assign(globalThis, { guest });
