/** The goals that incidents share. They name the image and the task count, so that only the real service meets them. */
import { plural, t } from '@lingui/core/macro';
import type { Check } from '../format/check.ts';
import type { Goal } from '../format/lesson.ts';

export function runsGoal(service: string, count: number, image: string): Goal {
  return {
    say: plural(count, {
      one: `\`${service}\` runs # task of \`${image}\``,
      other: `\`${service}\` runs # tasks of \`${image}\``,
    }),
    check: { service, image, desired: count, running: count },
  };
}

export function answersGoal(service: string, port: number): Goal {
  return { say: t`\`${service}\` answers on port ${port}`, check: { request: `http://node1:${port}/`, by: service } };
}

export function staysUpGoal(service: string, image: string, seconds: number): Goal {
  return {
    say: t`\`${service}\` has been running \`${image}\` for ${seconds} seconds`,
    check: {
      all: [
        { service, image },
        { held: { service, running: 1 }, seconds },
      ],
    },
  };
}

/** The service runs one task, which accepts connections on this port. */
export function listensGoal(say: string, service: string, port: number): Goal {
  const connects: Check = { connects: service, to: 'localhost', port };
  return { say, check: { all: [{ service, running: 1 }, connects] } };
}

/** Checks that a field of the service's spec contains a text. `field` is a path below `TaskTemplate`. */
export function specHas(service: string, field: string, text: string): Check {
  return { inspect: `/services/${service}`, field: `Spec.TaskTemplate.${field}`, contains: text };
}

/** Returns the action that runs a command in a container of the service. */
export function inTaskOf(service: string, command: string): string {
  return `{{host:${service}}}: docker exec $(docker ps -q -f name=^${service}[.] | head -1) ${command}`;
}

export function afterActions(actions: readonly string[], check: Check): Check {
  // biome-ignore lint/suspicious/noThenProperty: The lesson format names this field, and it is no function.
  return { after: actions, then: check };
}
