/** The editor programs by name. Their code includes the Compose loader, so it loads on first use. */
import type { EditorProgram } from '../../protocol/editor.ts';
import { awaitImport } from '../../shell/os/lazy-import.ts';
import type { Program } from '../../shell/process.ts';

const names: readonly EditorProgram[] = ['edit', 'nano', 'vi', 'vim'];

let createEditor: ((name: EditorProgram) => Program) | null = null;

/** Loads the editors' code. */
export async function fetchEditors(): Promise<void> {
  createEditor = (await import('./editor.ts')).editor;
}

function lazyEditor(name: EditorProgram): Program {
  return (process) =>
    createEditor
      ? createEditor(name)(process)
      : awaitImport(process.host, fetchEditors()).then(() => createEditor!(name)(process));
}

export const editors: readonly (readonly [string, Program])[] = names.map((name) => [name, lazyEditor(name)]);
