/** `docker config inspect`. Source: `cli: cli/command/config/inspect.go, formatter.go`. */

import type { Config } from '../../../docker/engine-api.ts';
import { configType } from '../../../docker/go-types/swarm.ts';
import { printTime } from '../../../docker/go-types/time.ts';
import { decodeBase64Text } from '../../../lib/base64.ts';
import { capitalize } from '../capitalize.ts';
import { checkName, type DockerClient } from '../client.ts';
import { type Command, requiresMinArgs } from '../command.ts';
import { completeConfigs } from '../completion.ts';
import { inspectFormatFlag } from '../format-flag.ts';
import { inspectOrPrettyPrint, prettyFlag } from '../inspect.ts';
import { prettyLabels } from '../labels-text.ts';

export const configInspect: Command = {
  kind: 'command',
  name: 'inspect',
  usage: '[OPTIONS] CONFIG [CONFIG...]',
  description: 'Show configs in detail',
  args: requiresMinArgs(1),
  flags: [inspectFormatFlag, prettyFlag],
  run: (context) =>
    inspectOrPrettyPrint(context, (name) => getConfig(context.api, name), { type: configType }, prettyConfig),
  complete: completeConfigs,
};

async function getConfig(api: DockerClient, name: string): Promise<Config> {
  // The typo is Docker's own (`moby: client/config_inspect.go`).
  checkName('contig', name);
  return api.get(`/configs/${name}`);
}

/** Tabs are docker's own. */
function prettyConfig({ ID: id, Spec: spec, CreatedAt: created, UpdatedAt: updated }: Config): string {
  const lines = [
    `ID:\t\t\t${id}`,
    `Name:\t\t\t${spec.Name ?? ''}`,
    ...prettyLabels(spec.Labels),
    `Created at:            \t${capitalize(printTime(created))}`,
    `Updated at:            \t${capitalize(printTime(updated))}`,
    'Data:',
    decodeBase64Text(spec.Data ?? ''),
  ];
  return `${lines.join('\n')}\n`;
}
