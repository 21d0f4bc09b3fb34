import { type Output, writeYaml } from '../write-yaml.ts';
import { type Project, projectShape } from './project.ts';

/** Prints YAML, with dollar signs escaped so that the output can be loaded again. */
export function printProject(project: Project): string {
  return writeYaml(projectShape.print(project)).replaceAll('$', '$$$$');
}

/** Prints the project as JSON. */
export function projectJson(project: Project): string {
  return `${JSON.stringify(jsonOf(projectShape.print(project)), null, 2).replaceAll('$', '$$$$')}\n`;
}

/** Converts a printable value to JSON. */
export function jsonOf(output: Output): unknown {
  if (typeof output === 'string') return output;
  if (Array.isArray(output)) return output.map(jsonOf);
  return output instanceof Map
    ? Object.fromEntries([...output].map(([key, value]) => [key, jsonOf(value)]))
    : JSON.parse(output.bare);
}
