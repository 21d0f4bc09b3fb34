/** The library of jq's built-in functions. */
import { controlFunctions } from './control.ts';
import { definitions } from './definitions.ts';
import { valueFunctions } from './functions.ts';
import { Closure, type Library } from './machine.ts';
import { parseDefinitions } from './parser.ts';

let own: ReadonlyMap<string, Closure> | null = null;

/** Parses the definitions on first use. They may call each other in any order. */
function closures(): ReadonlyMap<string, Closure> {
  own ??= new Map(
    parseDefinitions(definitions, () => true).map((definition) => [definition.name, new Closure(definition, null)]),
  );
  return own;
}

export const library: Library = (name) => {
  if (name === 'builtins/0') return { kind: 'values', run: () => names() };
  const values = Object.hasOwn(valueFunctions, name) ? valueFunctions[name] : undefined;
  if (values) return { kind: 'values', run: (input, args) => values(input, ...args) };
  const control = Object.hasOwn(controlFunctions, name) ? controlFunctions[name] : undefined;
  return control ? { kind: 'control', run: control } : closures().get(name);
};

/** Returns true if a function with this name and arity is built in. */
export function isBuiltin(name: string): boolean {
  return library(name) !== undefined;
}

function names(): string[] {
  return [...Object.keys(valueFunctions), ...Object.keys(controlFunctions), ...closures().keys(), 'builtins/0'].filter(
    (name) => !name.startsWith('_'),
  );
}
