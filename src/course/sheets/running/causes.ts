/** Traces a failed command of a lab sheet back to the earlier part that should have created what it needs. */
import type { Lack } from '../../../protocol/sheet-trial.ts';
import { isInit, isJoin, normalizeCommand } from '../command-shapes.ts';
import { splitCommands } from '../commands.ts';
import type { SheetPart } from '../sheet.ts';
import type { CommandOutcome } from './outcomes.ts';
import { subjectsOf } from './subjects.ts';

const STARTS_CONTAINERS = /\bdocker[ -](service create|stack (deploy|up)|(container )?run|compose .*\bup)\b/;
/** Matches the errors that describe the swarm, and not the command. */
const LASTING_ERROR = /does not have a leader|needs to be unlocked/;
/** These name an image, or Compose's services, among their words. */
const BUILDS = /\bdocker[ -]((image |buildx )?(build|tag)|compose .*\b(build|up))\b/;

/** Receives the failed parts of "Try this sheet" in order, and finds the root cause of each. */
export class RootCauseTracker {
  /** The id of the part at the root of each one's problem. */
  readonly #roots = new Map<SheetPart, string>();
  /** The id of the root for each missing dependency or error message. */
  readonly #rootsBySymptom = new Map<string, string>();

  /** Returns the id of the root cause, unless that is this part. `index` is that of the part's failed command. */
  trace(part: SheetPart, index: number, { lack, error }: CommandOutcome): string | undefined {
    // The root is that of the part that should have provided it, or else of an earlier part with the same symptom.
    const provider = causeOf(splitCommands(part.text)[index] ?? '', lack, [...this.#roots.keys()]);
    const symptom = lack?.name ? `${lack.kind} ${lack.name}` : LASTING_ERROR.exec(error ?? '')?.[0];
    const root = provider ? this.#roots.get(provider) : this.#rootsBySymptom.get(symptom ?? '');
    this.#roots.set(part, root ?? part.id);
    if (symptom) this.#rootsBySymptom.set(symptom, root ?? part.id);
    return root;
  }
}

/** Returns the last of the `earlier` failed parts that would have provided `lack`, or what `command` needs. */
export function causeOf(command: string, lack: Lack | undefined, earlier: readonly SheetPart[]): SheetPart | undefined {
  const provides = providerTest(normalizeCommand(command), lack);
  return earlier.findLast(({ kind, text, path }) =>
    kind === 'file'
      ? lack?.kind === 'file' && baseName(path) === baseName(lack.name)
      : splitCommands(text).map(normalizeCommand).some(provides),
  );
}

const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const wordsOf = (command: string): string[] => command.split(/[^\w./-]+/);

/** Returns true if a command creates an object of this kind and name. A service's containers begin with its name. */
function creates(command: string, kind: string, name: string): boolean {
  if (BUILDS.test(command) && wordsOf(command).includes(name)) return true;
  return subjectsOf(command).some((one) => {
    if (one.kind === 'stack') return kind === 'stack' ? name === one.name : name.startsWith(`${one.name}_`);
    if (one.kind === 'service' && kind === 'container') return one.isNew && name.split('.')[0] === one.name;
    return one.isNew && one.kind === kind && one.name === name;
  });
}

/**
 * Returns a test for the commands that would have provided the missing dependency (`lack`). If the error names none,
 * the failed command decides: a join needs an init, and a listing needs a deployment.
 */
function providerTest(failed: string, lack: Lack | undefined): (command: string) => boolean {
  const name = lack?.name ?? '';
  switch (lack?.kind) {
    case 'file':
      return (command) =>
        /^(git clone|cd) /.test(command) ||
        (/^(curl|wget|cp|vim?|nano) |>/.test(command) && command.includes(baseName(name)));
    case 'variable':
      return (command) => command.includes(`${name}=`);
    case 'manager':
      return (command) => isInit(command) || isJoin(command) || command.includes('node promote');
    case 'node':
      return (command) => isJoin(command) || command.includes('docker-machine create');
    case 'network':
      return (command) => creates(command, 'network', name) || command.includes('network create');
    case 'service':
    case 'stack':
    case 'container':
    case 'object':
      return (command) => creates(command, lack.kind, name);
    case 'address':
    case 'containers':
      return (command) => STARTS_CONTAINERS.test(command);
    case undefined:
      if (isJoin(failed)) return isInit;
      if (/^docker (service ls|stack ls|(container )?(exec|kill))\b/.test(failed))
        return (command) => STARTS_CONTAINERS.test(command);
      return (command) =>
        /^docker (service ps|stack (ps|services)) /.test(failed) &&
        creates(command, wordsOf(failed)[1]!, wordsOf(failed).at(-1)!);
    default:
      return () => false;
  }
}
