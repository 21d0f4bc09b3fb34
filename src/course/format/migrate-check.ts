/**
 * Gives a saved lesson's check today's shape. Up to 1.3.0, events had an English text beside each reason code, which
 * `where` could match. Such a text becomes conditions on the code.
 */
import { type Check, mapLeaves } from './check.ts';

/**
 * Codes by text. The first text that fits counts. `{name}` is a parameter, `{#name}` a number, `{>name}` a nested text
 * of the same table, `{*name}` a parameter of several words, and `{}` anything.
 */
type Texts = Readonly<Record<string, string>>;
type Where = NonNullable<Extract<Check, { happened: string }>['where']>;

const TASK_REASONS: Texts = {
  'replaces task {task}: {>because}': 'replaces',
  'task {task} replaces it: {>because}': 'replaced-by',
  'task {task} runs in its place': 'successor-running',
  'task {task} has the new spec': 'successor-exists',
  'a replica is missing': 'replica-missing',
  'the service was scaled down': 'scaled-down',
  'its slot is used no more': 'slot-unused',
  'its service is gone': 'service-gone',
  'its service was removed': 'service-removed',
  'it was to be removed': 'marked-for-removal',
  'its node is lost or drained': 'node-unavailable',
  'its node no longer fits': 'node-ineligible',
  'its node does not satisfy the constraints': 'constraints-unmet',
  'it has stopped on a paused node': 'stopped-on-paused-node',
  'the node has no task of the service': 'global-task-missing',
  'the node has no task of the service as it is now': 'global-task-outdated',
  'the node has a newer task of the service': 'global-task-superseded',
  'the job is not complete': 'job-incomplete',
  'the job has a newer iteration': 'job-rerun',
  'the node has not run the job': 'job-not-run-on-node',
  'it has failed': 'failed',
  'it failed during its restart delay': 'failed-during-delay',
  'its delay is over and the task before it has stopped': 'delay-over',
  'update to a new spec': 'update',
  'rollback to the previous spec': 'rollback',
  'its node is down': 'node-down',
  'its node is drained': 'node-drained',
  'its node was removed': 'node-removed',
  'node {node} is down': 'node-down',
  'node {node} is drained': 'node-drained',
  'node {node} was removed': 'node-removed',
  'it has stopped ({*message})': 'task-stopped',
  'the history of a slot is limited to {#limit} tasks': 'history-limit',
  '{*error}': 'task-error',
};

const VOTE_REFUSALS: Texts = {
  'already voted for {member} in term {#term}': 'already-voted',
  'already following {member} in term {#term}': 'has-leader',
  'log behind: ({#candidate.term},{#candidate.index}) < ({#voter.term},{#voter.index})': 'log-behind',
  'stale term {#term} < {#current}': 'stale-term',
  'term {#term} has been reached ({#current})': 'term-reached',
};

const DROPS: Texts = {
  'cable of {node} is out': 'disconnected',
  '{node} has no power': 'powered-off',
  'link from {from} to {to} is cut': 'link-cut',
  'link from {from} to {to} is clogged': 'link-congested',
  'the connection from {from} to {to} has not been tried again yet': 'backoff',
  'port {#port}/{protocol} is closed on {node}': 'port-closed',
  'the firewall of {node} drops {traffic}': 'firewall',
  'dropped by hand': 'dropped-by-hand',
  'lost on the way': 'packet-loss',
  'the daemon of {node} does not run': 'daemon-down',
  '{from} sends with key {#key}, {to} knows {}': 'key-mismatch',
  'a packet of {#bytes} bytes exceeds the MTU of {node}, {#mtu}': 'mtu-exceeded',
  'IPVS on {node} has forgotten the connection, which was idle for {#idleSeconds} s': 'idle-timeout',
  '{address} is not on {network}, but lies within its subnet {subnet}': 'subnet-overlap',
  'addresses of overlays mean nothing outside of them': 'overlay-address',
  'nothing has come back': 'no-reply',
  'nothing has been sent': 'not-sent',
  'who was to answer has ended the connection': 'server-closed',
  "the request was still waiting for the server's CPU": 'still-queued',
  "the server's queue is full": 'queue-full',
  'it has the request, and has said nothing': 'server-silent',
};

const HOP_RULES: Texts = {
  'as the connection before: {>rule}': 'conntrack',
  'lost between {}': 'lost',
  'nobody knows the name {name}': 'dns-unknown',
  "127.0.0.11: {name} is no name of docker's; asked outside: {address}": 'dns-forwarded',
  '127.0.0.11: {name} on {network} is {}': 'dns-answer',
  '{tried}: {*reason}; the client takes the next address of {name}: {address}': 'next-address',
  'IPVS on {detail.node} has forgotten {}': 'discarded',
  '{detail.address} is not on {detail.network}, but lies within {}': 'discarded',
  '{container} talks to itself': 'loopback',
  'answer arrives': 'reply-arrives',
  'answer arrives at the client': 'reply-at-client',
  'answer arrives at {container}': 'reply-at-container',
  'answer arrives on {node}': 'reply-at-node',
  'a process on {node} asks its own host': 'host-local',
  'a process on {node} sends by eth0': 'host-sends',
  '{container} sends by {device}: {address} is on {network}': 'route',
  '{container} has no route to {address}: it is on {*networks}, which is internal': 'no-route',
  '{address} is on none of {*networks}: default route by {device}': 'default-route',
  '{address} is no machine of this network: {}': 'unroutable',
  'a client outside the cluster sends to {node}': 'client-sends',
  '{bridge}: its containers may not talk to each other {}': 'icc-disabled',
  '{bridge}: {address} is this host': 'bridge-host',
  'nat PREROUTING REDIRECT: port {from} becomes {to}': 'nat',
  'nat POSTROUTING MASQUERADE: {from} becomes {to}': 'nat',
  'nat POSTROUTING ipvs SNAT: {from} becomes {to}, so that {}': 'nat',
  'REDIRECT undone: port {from} becomes {to}': 'nat-undone',
  '{} undone: {from} becomes {to}': 'nat-undone',
  '{node} to the internet, by the default route': 'to-internet',
  'the internet to {node}': 'from-internet',
  '{address} drops it: port {#port} is closed': 'internet-closed',
  '{host} on the internet answers': 'internet-replies',
  'arrives at {node}': 'node-in',
  'arrives in {container}': 'container-in',
  'enters the ingress sandbox by eth1': 'ingress-in',
  'leaves the ingress sandbox by eth1': 'ingress-out',
  'nothing listens on this machine': 'node-not-listening',
  'nothing listens on {address}': 'not-listening',
  '{*process} listens on port {#port}': 'host-process',
  'no rule for {protocol} port {#port}, {}': 'port-unpublished',
  'its container has no interface on this host': 'no-interface',
  'lb-{network}: {address} is the virtual IP of {service}, {}': 'vip',
  'lb-{network}: out to the client': 'lb-out',
  '{bridge}: to {container}': 'bridge-to',
  '{bridge}: out of {container}': 'bridge-from',
  'FWM {#mark} rr: {#count} {}, next is {container} {address}': 'ipvs',
  'no destination with a weight': 'no-backend',
  'br0: {address} is {container}, on this machine': 'bridge-local',
  'br0: back to where it came from': 'bridge-back',
  'br0: nobody here has {address} any more': 'address-gone',
  'nobody on this network is known to have {address}': 'address-unknown',
  'vxlan0: {address} is behind {peer}: {}': 'encapsulate',
  'vxlan0: unwrapped': 'decapsulate-reply',
  'vxlan0: VNI {#vni} is {network}: unwrapped': 'decapsulate',
  'vxlan0: wrapped for the way back, VNI {#vni}': 'encapsulate-reply',
  '{from} to {to}: {}UDP {#port}, VNI {#vni}': 'tunnel',
  'the peer is gone': 'peer-gone',
  'this machine has no such network (any more)': 'network-absent',
  'the container is gone': 'container-gone',
  '{container} takes no port {#port} from ingress': 'no-ingress-port',
  'the queue of {container} is full: {}': 'queue-full',
  '{container} is paused: {}': 'paused',
  'sent again ({#attempt}. time)': 'retransmit',
  'SYN retransmitted (attempt {#attempt}): {node} has {}': 'rebalance',
  'the load balancer itself answers the ping: {}': 'lb-ping-reply',
  '{by} answers the ping': 'ping-reply',
  '{by} takes the connection': 'accepted',
  '{container} answers': 'container-replies',
  answers: 'replies',
  'leaves {}.{}': 'container-out',
  'leaves {node}': 'node-out',
  'client to {to}': 'wire',
  '{from} to client': 'wire',
  '{from} to {to}': 'wire',
  '{*rule}': 'iptables',
};

/** By kind of event: the field that had the text, the field that has the code, and the texts. */
const TWINS: readonly (readonly [kinds: RegExp, text: string, code: string, texts: Texts])[] = [
  [/^task\.(created|desired|reaped)$/, 'why', 'reasonCode', TASK_REASONS],
  [/^raft\.vote$/, 'reason', 'reasonCode', VOTE_REFUSALS],
  [/^net\.dropped$/, 'reason', 'reasonCode', DROPS],
  [/^packet\.(hop|failed)$/, 'detail', 'detailCode', DROPS],
  [/^packet\.hop$/, 'rule', 'ruleCode', HOP_RULES],
];

export const migrateCheck = (check: Check): Check =>
  mapLeaves(check, (leaf) => {
    if (!('happened' in leaf) || !leaf.where) return leaf;
    let { where } = leaf;
    for (const [kinds, textField, codeField, texts] of TWINS) {
      const { [textField]: text, ...others } = where;
      if (!kinds.test(leaf.happened) || text === undefined) continue;
      if (text === null) where = { ...others, [codeField]: null };
      else where = { ...others, ...(conditionsOf(String(text), codeField, texts) ?? { [textField]: text }) };
    }
    return { ...leaf, where };
  });

/** Returns null for a text that no event had. */
function conditionsOf(text: string, field: string, texts: Texts): Where | null {
  for (const [template, code] of Object.entries(texts)) {
    const parts = template.split(/\{(.*?)\}/);
    const pattern = parts.map((part, at) =>
      at % 2 === 0 ? part.replace(/[.()]/g, '\\$&') : /^[#\w]/.test(part) ? '(\\S+?)' : '(.*)',
    );
    const values = new RegExp(`^${pattern.join('')}$`).exec(text)?.slice(1);
    if (!values) continue;
    const where: Where = { [`${field}.code`]: code };
    for (const [at, value] of values.entries()) {
      const [, mark, name] = /^([#>*]?)(.*)$/.exec(parts[2 * at + 1]!)!;
      if (mark === '>') Object.assign(where, conditionsOf(value, `${field}.${name}`, texts));
      else if (name) where[`${field}.${name}`] = mark === '#' ? Number(value) : value;
    }
    return where;
  }
  return null;
}
