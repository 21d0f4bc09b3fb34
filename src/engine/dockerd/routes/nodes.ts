/** `/nodes`. `moby: daemon/cluster/nodes.go` */

import type * as api from '../../../docker/engine-api.ts';
import { nodeSpec } from '../../../docker/go-types/swarm.ts';
import type { NodeWithStatus } from '../../manager/controlapi/control-request.ts';
import { nodeJson, nodeSpecFrom } from '../convert/node.ts';
import { serverError } from '../errors.ts';
import { isTrue, parseFilters } from '../filters.ts';
import { versionOf } from '../request.ts';
import type { Route } from '../route.ts';

const FILTERS = ['id', 'label', 'membership', 'name', 'node.label', 'role'];
const VALUES: Readonly<Record<string, readonly string[]>> = {
  role: ['worker', 'manager'],
  membership: ['pending', 'accepted'],
};

export const listNodes: Route = {
  needsManager: true,
  start(daemon, call) {
    const filters = { ...parseFilters(call.request.query?.filters, FILTERS) };
    for (const [key, known] of Object.entries(VALUES)) {
      const wrong = filters[key]?.find((value) => value !== '' && !known.includes(value.toLowerCase()));
      if (wrong !== undefined) throw serverError(`Invalid ${key} filter: '${wrong}'`);
      if (filters[key]) filters[key] = filters[key].filter(Boolean).map((value) => value.toLowerCase());
    }
    daemon.control(call, 'nodes', { op: 'node.list', filters });
  },
  stages: {
    nodes(daemon, call, nodes: readonly NodeWithStatus[]) {
      daemon.reply(
        call,
        nodes.map((node) => nodeJson(node, daemon.host.epochMs)),
      );
    },
  },
};

export const inspectNode: Route = {
  needsManager: true,
  start(daemon, call) {
    daemon.control(call, 'node', { op: 'node.get', ref: call.params.id! });
  },
  stages: {
    node(daemon, call, node: NodeWithStatus) {
      daemon.reply(call, nodeJson(node, daemon.host.epochMs));
    },
  },
};

export const updateNode: Route = {
  body: nodeSpec,
  needsManager: true,
  start(daemon, call) {
    const version = versionOf(call, 'node');
    const spec = nodeSpecFrom(daemon.body<api.NodeSpec>(call));
    daemon.control(call, 'updated', { op: 'node.update', ref: call.params.id!, version, spec });
  },
  stages: { updated: (daemon, call) => daemon.reply(call, null) },
};

export const removeNode: Route = {
  needsManager: true,
  start(daemon, call) {
    const force = isTrue(call.request.query?.force);
    daemon.control(call, 'removed', { op: 'node.remove', ref: call.params.id!, force });
  },
  stages: { removed: (daemon, call) => daemon.reply(call, null) },
};
