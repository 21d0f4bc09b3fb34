/**
 * Prints a project as `docker compose config` does.
 * Source: `compose-go: types/project.go` (`MarshalYAML`), `compose: cmd/compose/config.go`.
 */
import { anything } from '../shape.ts';
import { compareKeys, type Output, writeYaml } from '../write-yaml.ts';
import { fileObjectsShape, networksShape, type Project, servicesShape, volumesShape } from './project.ts';

/** Converts the project to a document in the long syntax. */
function documentOf(project: Project): Map<string, Output> {
  const document = new Map<string, Output>([
    ['name', project.name],
    ['services', servicesShape.print(project.services)],
  ]);
  if (project.networks.size > 0) document.set('networks', networksShape.print(project.networks));
  if (project.volumes.size > 0) document.set('volumes', volumesShape.print(project.volumes));
  if (project.secrets.size > 0) document.set('secrets', fileObjectsShape.print(project.secrets));
  if (project.configs.size > 0) document.set('configs', fileObjectsShape.print(project.configs));
  for (const key of [...project.extras.keys()].sort(compareKeys))
    document.set(key, anything.print(project.extras.get(key)!));
  return document;
}

/** Prints YAML, with dollar signs escaped so that the output can be loaded again. */
export function printProject(project: Project): string {
  return writeYaml(documentOf(project)).replaceAll('$', '$$$$');
}

/** Prints the project as JSON. */
export function projectJson(project: Project): string {
  return `${JSON.stringify(jsonOf(documentOf(project)), null, 2).replaceAll('$', '$$$$')}\n`;
}

/** Converts a printable value to JSON. */
export function jsonOf(output: Output): unknown {
  if (typeof output === 'string') return output;
  if (Array.isArray(output)) return output.map(jsonOf);
  return output instanceof Map
    ? Object.fromEntries([...output].map(([key, value]) => [key, jsonOf(value)]))
    : JSON.parse(output.bare);
}
