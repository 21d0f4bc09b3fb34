/**
 * Checks that the parts of a project are consistent with each other.
 * Source: `compose-go: loader/validate.go, graph/services.go, graph/cycle.go`.
 */
import { type Project, type ServiceConfig, scaleOf } from './project.ts';
import { dependencyCycle } from './selection.ts';

/** Returns the first error, or null. */
export function checkConsistency(project: Project): string | null {
  for (const [name, service] of project.services) {
    const diagnostic = validateService(project, name, service);
    if (diagnostic !== null) return diagnostic;
  }
  for (const [name, { external, file, environment }] of project.secrets)
    if (!external.external && file === '' && environment === '')
      return `secret "${name}" must declare either \`file\` or \`environment\`: invalid compose project`;
  const cycle = dependencyCycle(project.services);
  return cycle === null ? null : `dependency cycle detected: ${cycle}`;
}

function validateService(project: Project, name: string, service: ServiceConfig): string | null {
  const invalid = (text: string): string => `${text}: invalid compose project`;
  if (service.image === '' && service.build === null)
    return invalid(`service "${name}" has neither an image nor a build context specified`);
  if (service.network_mode !== '' && service.networks?.size)
    return invalid(`service ${name} declares mutually exclusive \`network_mode\` and \`networks\``);
  const [test] = service.healthcheck?.test ?? [];
  if (test !== undefined && !['CMD', 'CMD-SHELL', 'NONE'].includes(test))
    return 'healthcheck.test must start either by "CMD", "CMD-SHELL" or "NONE"';
  const undefinedOne = undefinedReference(project, service);
  if (undefinedOne !== null) return invalid(`service "${name}" ${undefinedOne}`);
  if (scaleOf(service) > 1 && service.container_name !== '')
    return invalid(
      `services.${service.scale === null ? 'deploy.replicas' : 'scale'}: can't set container_name and ${name} as container name must be unique`,
    );
  return null;
}

/** Returns an error if the service refers to something that the project does not define. */
function undefinedReference(project: Project, service: ServiceConfig): string | null {
  for (const network of service.networks?.keys() ?? [])
    if (!project.networks.has(network)) return `refers to undefined network ${network}`;
  for (const [other, { required }] of service.depends_on ?? [])
    if (!project.services.has(other) && (required || !project.disabled.has(other)))
      return `depends on undefined service "${other}"`;
  for (const { type, source } of service.volumes ?? [])
    if (type === 'volume' && source !== '' && !project.volumes.has(source))
      return `refers to undefined volume ${source}`;
  for (const { source } of service.configs ?? [])
    if (!project.configs.has(source)) return `refers to undefined config ${source}`;
  for (const { source } of service.secrets ?? [])
    if (!project.secrets.has(source)) return `refers to undefined secret ${source}`;
  return null;
}
