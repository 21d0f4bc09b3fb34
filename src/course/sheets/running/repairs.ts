/**
 * Finds the fix for a lab sheet's failed command that is applied without asking, because there is only one candidate.
 */
import type { CommandTrace, Lack } from '../../../protocol/sheet-trial.ts';
import { choiceKey } from '../chosen-values.ts';
import type { SheetDocument, SheetPart } from '../sheet.ts';
import { type Files, unambiguousFiles } from './file-offers.ts';
import { downloadOf } from './missing-dependencies.ts';

export type Repair =
  /** Sets a variable or supplies files. The command is then run again. */
  | { kind: 'value'; key: string; value: string }
  | { kind: 'files'; files: Files }
  /** The file takes the place of what the command should have downloaded. */
  | { kind: 'download'; path: string; text: string };

export function repairFor(
  lack: Lack | undefined,
  line: string,
  { directory, unset }: Pick<CommandTrace, 'directory' | 'unset'>,
  document: SheetDocument,
  part: SheetPart,
): Repair | undefined {
  if (!lack) return undefined;
  if (lack.kind === 'variable') {
    // Sheets set a variable on one host, and use it on another.
    const [value, other] = unset.find(({ name }) => name === lack.name)?.elsewhere ?? [];
    return value !== undefined && other === undefined ? { kind: 'value', key: choiceKey(lack), value } : undefined;
  }
  const path = lack.kind === 'download' ? downloadOf(line)?.path : undefined;
  const files = unambiguousFiles(path ? { kind: 'file', name: path } : lack, document, part, directory);
  if (path) return files?.[path] === undefined ? undefined : { kind: 'download', path, text: files[path] };
  return files && { kind: 'files', files };
}
