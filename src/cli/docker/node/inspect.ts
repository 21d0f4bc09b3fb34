/** `docker node inspect`. Source: `docker/cli: cli/command/node/inspect.go`. */

import type { Node } from '../../../docker/engine-api.ts';
import { nodeType } from '../../../docker/go-types/swarm.ts';
import { type Command, type CommandContext, requiresMinArgs } from '../command.ts';
import { completeNodes } from '../completion.ts';
import { inspectFormatFlag } from '../format-flag.ts';
import { inspectOrPrettyPrint, prettyFlag } from '../inspect.ts';
import { getNode } from './node-reference.ts';
import { prettyNode } from './pretty.ts';

export const nodeInspect: Command = {
  kind: 'command',
  name: 'inspect',
  usage: '[OPTIONS] self|NODE [NODE...]',
  description: 'Show nodes in detail',
  args: requiresMinArgs(1),
  flags: [inspectFormatFlag, prettyFlag],
  run: inspectNodes,
  complete: completeNodes,
};

function inspectNodes(context: CommandContext): Promise<number> {
  const fetch = (reference: string): Promise<Node> => getNode(context.api, reference);
  return inspectOrPrettyPrint(context, fetch, { type: nodeType, typedOnly: true }, prettyNode);
}
