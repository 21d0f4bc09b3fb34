/**
 * The variables that an instruction sees. Source: Docker's manual, "Build variables".
 *
 * An `ARG` before the first `FROM` is global, and only `FROM` sees it. A stage sees its image's `ENV`, and the arguments
 * that it or the stage that it builds on has declared. `ENV` wins over `ARG`.
 */

import { ownValue } from '../../../lib/go-template/own-value.ts';
import type { Image } from '../../runtime/container.ts';
import { DEFAULT_PATH } from '../../runtime/copied-command.ts';
import type { HereDocument, Instruction } from './dockerfile.ts';
import { earlierArguments, earlierText } from './earlier-build.ts';
import { type Escape, expandDocument, expandWord, type Variables } from './words.ts';

export interface Scope {
  /** The earlier rule `standInCode` applied at the start. All stages then share `variables`, with every build argument. */
  readonly isEarlier: boolean;
  readonly escape: Escape;
  /** From `--build-arg`. */
  readonly given: Variables;
  readonly globals: Record<string, string>;
  /** What the current stage has set. */
  variables: Record<string, string>;
  /** The current stage's image so far, or null before the first `FROM`. */
  image: Image | null;
}

/** The build arguments that need no `ARG`. */
const PREDEFINED = /^(https?|ftp|no|all)_proxy$/i;

export function initialScope(
  given: Variables,
  platforms: { build: string; target: string },
  mark: Escape,
  isEarlier: boolean,
): Scope {
  const globals = Object.entries(platforms).flatMap(([side, platform]) => {
    const [OS = '', ARCH = '', VARIANT = ''] = platform.split('/');
    return Object.entries({ PLATFORM: platform, OS, ARCH, VARIANT }).map(([name, value]) => [
      side.toUpperCase() + name,
      value,
    ]);
  });
  const variables = Object.entries(given).filter(([name]) => isEarlier || PREDEFINED.test(name));
  return {
    ...{ isEarlier, escape: mark, given, image: null },
    ...{ globals: Object.fromEntries(globals), variables: Object.fromEntries(variables) },
  };
}

/** Begins a stage. `inherited` are the variables of the stage that it builds on. */
export function enterStage(scope: Scope, image: Image, inherited: Variables = {}): void {
  scope.image = image;
  if (scope.isEarlier) return;
  const predefined = Object.entries(scope.given).filter(([name]) => PREDEFINED.test(name));
  scope.variables = { ...Object.fromEntries(predefined), ...inherited };
}

/** Applies the arguments of `ARG`. */
export function declareArguments(scope: Scope, declarations: readonly string[]): void {
  const { given, globals, variables, image } = scope;
  for (const [name, fallback] of declarations.map(pairOf)) {
    if (scope.isEarlier) {
      if (!(name in variables) && fallback !== undefined) variables[name] = fallback;
      continue;
    }
    const value = ownValue(given, name) ?? fallback ?? ownValue(globals, name);
    if (value !== undefined && !Object.hasOwn(environmentOf(image), name)) (image ? variables : globals)[name] = value;
  }
}

/** Returns the names of the build arguments that no `ARG` declares. */
export function unusedArguments({ given }: Scope, instructions: readonly Instruction[]): string[] {
  const declared = instructions
    .flatMap(({ name, words }) => (name === 'ARG' ? words : []))
    .map((one) => pairOf(one)[0]);
  return Object.keys(given).filter((name) => !declared.includes(name) && !PREDEFINED.test(name));
}

/** The instructions in which the builder replaces variables. In the others, a shell may. */
const EXPANDED = /^(ADD|ARG|COPY|ENV|EXPOSE|FROM|LABEL|STOPSIGNAL|USER|VOLUME|WORKDIR)$/;

/**
 * Returns an instruction's arguments without flags and quotes, and with variables replaced. Those of `ARG`, `ENV` and
 * `LABEL` are `NAME=VALUE`. Throws `ParseError`.
 */
export function argumentsOf(scope: Scope, instruction: Instruction): string[] {
  const { name, words, list, rest } = instruction;
  if (!EXPANDED.test(name)) return [];
  if (scope.isEarlier)
    return earlierArguments(instruction, scope.variables, { PATH: DEFAULT_PATH, ...environmentOf(scope.image) });
  const variables = name === 'FROM' ? scope.globals : visibleIn(scope);
  const expand = (word: string): string => expandWord(word, variables, scope.escape);
  if (name === 'WORKDIR' || name === 'USER') return [expand(rest)];
  if (name === 'EXPOSE') return words.flatMap((word) => expand(word).match(/\S+/g) ?? []);
  // The old form is `ENV name the value`.
  if ((name === 'ENV' || name === 'LABEL') && !words[0]!.includes('='))
    return [`${expand(words[0]!)}=${expand(rest.slice(words[0]!.length).trimStart())}`];
  return (list ?? words).map(expand);
}

/** Throws `ParseError`. */
export function textOf(scope: Scope, { text, expands }: HereDocument): string {
  if (!expands) return text;
  return scope.isEarlier ? earlierText(text, scope.variables) : expandDocument(text, visibleIn(scope));
}

export function pairOf(text: string): [name: string, value: string | undefined] {
  const at = text.indexOf('=');
  return at < 0 ? [text, undefined] : [text.slice(0, at), text.slice(at + 1)];
}

function visibleIn({ globals, variables, image }: Scope): Variables {
  return image ? { PATH: DEFAULT_PATH, ...variables, ...environmentOf(image) } : globals;
}

function environmentOf(image: Image | null): Variables {
  return Object.fromEntries((image?.env ?? []).map(pairOf).map(([name, value = '']) => [name, value]));
}
