/**
 * Templates as docker's `--format` knows them: parse once, execute on any number of values.
 * Source: Go `text/template`, `docker/cli: templates/templates.go`.
 */
import { type Execution, executeTemplate } from './execute.ts';
import { dockerFunctions, headerFunctions } from './functions.ts';
import type { MaybeValue } from './go-value.ts';
import { parseTemplate } from './parser.ts';

export interface TemplateOptions {
  /** A missing map key is an error instead of `<no value>`. */
  missingKeyIsError?: boolean;
  /** The value is a table's header, so Docker's functions return names unchanged. */
  header?: boolean;
}

/** A template that can be executed. */
export interface Template {
  execute(dot: MaybeValue, options?: TemplateOptions): Execution;
}

export type TemplateResult = { ok: true; template: Template } | { ok: false; message: string };

/**
 * Parses a template. Errors include `name` and have Go's wording, without Docker's prefix `template parsing error: `.
 */
export function createTemplate(source: string, name = ''): TemplateResult {
  const parsed = withinLimits(
    () => parseTemplate(name, source, new Set(Object.keys(dockerFunctions))),
    (message) => ({ ok: false as const, message: `template: ${name}: ${message}` }),
  );
  if (!parsed.ok) return parsed;
  const execute: Template['execute'] = (dot, { missingKeyIsError, header } = {}) => {
    const functions = header ? headerFunctions : dockerFunctions;
    return withinLimits(
      () => executeTemplate({ name, source, trees: parsed.trees, functions, missingKeyIsError }, dot),
      (message) => ({ ok: false as const, text: '', message: `template: ${name}: ${message}` }),
    );
  };
  return { ok: true, template: { execute } };
}

/** JavaScript throws a `RangeError` if a template nests too deeply or its output grows too long. */
function withinLimits<Result>(run: () => Result, tooMuch: (message: string) => Result): Result {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return tooMuch('exceeded what can be kept in memory');
  }
}
