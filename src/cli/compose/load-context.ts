/** Types shared by the stack file loader: the parsed files and the environment they are loaded in. */
import type { ParseResult } from '../flags/flag.ts';
import type { Lookup } from './substitute.ts';
import type { Mapping } from './value.ts';

/** A parsed file. */
export interface SourceFile {
  /** As the user gave it. */
  name: string;
  config: Mapping;
  /** Absent where the caller finds an error's line itself. */
  text?: string;
}

/** The environment in which stack files are loaded. */
export interface LoadContext {
  /** Paths in the files are relative to it. */
  workingDirectory: string;
  lookup: Lookup;
  readFile(path: string): ParseResult<string>;
  /** Logs a warning. The caller adds the time and level. */
  warn(message: string): void;
}

/** `x-` fields. */
export function extrasOf(mapping: Mapping): Mapping {
  return new Map([...mapping].filter(([key]) => key.startsWith('x-')));
}
