/** `docker secret inspect`. Source: `cli: cli/command/secret/inspect.go, formatter.go`. */

import type { Secret } from '../../../docker/engine-api.ts';
import { secretType } from '../../../docker/go-types/swarm.ts';
import { printTime } from '../../../docker/go-types/time.ts';
import { capitalize } from '../capitalize.ts';
import { type Command, requiresMinArgs } from '../command.ts';
import { completeSecrets } from '../completion.ts';
import { inspectFormatFlag } from '../format-flag.ts';
import { inspectOrPrettyPrint, prettyFlag } from '../inspect.ts';
import { prettyLabels } from '../labels-text.ts';

export const secretInspect: Command = {
  kind: 'command',
  name: 'inspect',
  usage: '[OPTIONS] SECRET [SECRET...]',
  description: 'Show secrets in detail, all but what they hide',
  args: requiresMinArgs(1),
  flags: [inspectFormatFlag, prettyFlag],
  run: (context) =>
    inspectOrPrettyPrint(
      context,
      (name) => context.api.get<Secret>(`/secrets/${name}`),
      { type: secretType },
      prettySecret,
    ),
  complete: completeSecrets,
};

function prettySecret({ ID: id, Spec: spec, CreatedAt: created, UpdatedAt: updated }: Secret): string {
  const lines = [
    `ID:              ${id}`,
    `Name:              ${spec.Name ?? ''}`,
    ...prettyLabels(spec.Labels),
    `Driver:            ${spec.Driver?.Name ?? ''}`,
    `Created at:        ${capitalize(printTime(created))}`,
    `Updated at:        ${capitalize(printTime(updated))}`,
  ];
  return `${lines.join('\n')}\n`;
}
