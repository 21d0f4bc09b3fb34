/**
 * The programs by name. It begins with those of the default scenario, so that the page can start without the others.
 * Importing `further-programs.ts` adds them, which has to happen before a container with another image or command exists.
 */
import type { ImageLibrary } from '../engine/runtime/image-library.ts';
import type { Program } from '../engine/runtime/program.ts';
import { nginx } from './proxies/nginx/nginx.ts';

type Builder = Pick<ImageLibrary, 'runStep' | 'knowsFile' | 'buildNotes' | 'explainStandIn'>;

const programs = new Map<string, Program>([[nginx.name, nginx as Program]]);
let shellHas: ((path: string) => boolean) | null = null;
let readData: ImageLibrary['unreplicatedData'] | null = null;
let builder: Builder | null = null;

export function addPrograms(
  further: readonly Program[],
  isShellCommand: (path: string) => boolean,
  dataOf: ImageLibrary['unreplicatedData'],
  forBuilds: Builder,
): void {
  for (const program of further) programs.set(program.name, program);
  shellHas = isShellCommand;
  readData = dataOf;
  builder = forBuilds;
}

/** The table of databases comes with the further programs, before which none of them can run. */
export const unreplicatedData: ImageLibrary['unreplicatedData'] = (spec, configText) =>
  readData?.(spec, configText) ?? null;

export function loadedBuilder(): Builder {
  if (!builder) throw new Error("runtime: the containers' shell is not loaded");
  return builder;
}

export const hasAllPrograms = (): boolean => shellHas !== null;

/** Looks up a program by the name stored in a process's state. */
export function programNamed(name: string): Program {
  const program = programs.get(name);
  if (!program) throw new Error(`runtime: no program ${name}`);
  return program;
}

/** Returns true if the containers' shell implements this executable. */
export function isExecutable(path: string): boolean {
  if (!shellHas) throw new Error("runtime: the containers' shell is not loaded");
  return shellHas(path);
}
