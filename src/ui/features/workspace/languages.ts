/** Chooses a file's syntax by its name. */
import { javascriptLanguage } from '@codemirror/lang-javascript';
import { yaml } from '@codemirror/lang-yaml';
import { StreamLanguage } from '@codemirror/language';
import { dockerFile } from '@codemirror/legacy-modes/mode/dockerfile';
import type { Extension } from '@codemirror/state';

export const isYaml = (name: string): boolean => /\.ya?ml$/i.test(name);

export const isProgram = (name: string): boolean => /\.[cm]?[jt]s$/i.test(name);

export const isDockerfile = (name: string): boolean => /(^|[/.])(docker|container)file(\.[^/]*)?$/i.test(name);

export function languageOf(name: string): Extension {
  if (isYaml(name)) return yaml();
  if (/\.[cm]?js$/i.test(name)) return javascriptLanguage;
  if (/\.json$/i.test(name)) return javascriptLanguage.configure({ top: 'SingleExpression' });
  return isDockerfile(name) ? StreamLanguage.define(dockerFile) : [];
}
