/**
 * Parses and formats faults in the syntax of lessons: `power-off node1`, `port-close node2 4789/udp`, `link-quality
 * node1 node2 delayMs=200 loss=0.1`. A container is named by a prefix of its name (`container-crash node4 web 137`),
 * because its id differs in every cluster.
 */
import { t } from '@lingui/core/macro';
import type { Fault, FaultKind } from '../../protocol/faults.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';

/** The arguments of each kind of fault, in order. For some kinds the last argument takes all remaining words. */
const argumentsOf = {
  'power-off': ['machine'],
  'power-on': ['machine'],
  'daemon-stop': ['machine'],
  'daemon-start': ['machine'],
  'daemon-restart': ['machine'],
  'daemon-pause': ['machine'],
  'daemon-resume': ['machine'],
  'disk-full': ['machine'],
  'disk-mend': ['machine'],
  'disk-slow': ['machine', 'syncMs'],
  'disk-lost': ['machine', 'what'],
  'clock-rate': ['machine', 'rate'],
  'clock-jump': ['machine', 'seconds'],
  'clock-mend': ['machine'],
  'cable-cut': ['machine'],
  'cable-mend': ['machine'],
  'link-cut': ['from', 'to'],
  'link-mend': ['from', 'to'],
  'link-clog': ['from', 'to'],
  'link-unclog': ['from', 'to'],
  'link-quality': ['from', 'to', 'quality'],
  partition: ['machines'],
  'links-mend': ['machines'],
  'port-close': ['machine', 'port'],
  'port-open': ['machine', 'port'],
  'address-add': ['machine', 'address', 'device'],
  'address-remove': ['machine', 'address', 'device'],
  mtu: ['machine', 'bytes'],
  'machine-create': ['machine', 'address'],
  'machine-remove': ['machine'],
  'container-crash': ['machine', 'container', 'exitCode'],
} as const satisfies Record<FaultKind, readonly string[]>;

type Fields = Readonly<Record<string, unknown>>;

/** The parser of each argument. It returns null for invalid words. */
const readers: Readonly<Record<string, (words: readonly string[]) => Fields | null>> = {
  syncMs: ([word]) => numberOf('syncMs', word),
  bytes: ([word]) => numberOf('bytes', word),
  rate: ([word]) => numberOf('rate', word),
  seconds: ([word]) => numberOf('seconds', word),
  exitCode: ([word]) => numberOf('exitCode', word),
  what: ([word]) => (word === 'everything' || word === 'raft' ? { what: word } : null),
  machines: (words) => (words.length > 0 ? { machines: [...words] } : null),
  port([word = '']) {
    const [, port, protocol] = /^(\d{1,5})\/(tcp|udp)$/.exec(word) ?? [];
    return port ? { port: Number(port), protocol } : null;
  },
  quality(words) {
    const changes = words.map((word) => /^(delayMs|jitterMs|loss|duplication|reordering)=(\d+(?:\.\d+)?)$/.exec(word));
    if (words.length === 0 || changes.includes(null)) return null;
    return Object.fromEntries(changes.map((change) => [change![1]!, Number(change![2])]));
  },
};

function numberOf(field: string, word: string | undefined): Fields | null {
  return word !== undefined && /^-?\d+(\.\d+)?$/.test(word) ? { [field]: Number(word) } : null;
}

const takesAll = (argument: string): boolean => argument === 'machines' || argument === 'quality';

/** Parses a fault. Throws if the text is not one. */
export function readFault(text: string): Fault {
  const [kind = '', ...words] = text.split(' ');
  const wanted: readonly string[] = Object.hasOwn(argumentsOf, kind) ? argumentsOf[kind as FaultKind] : [];
  let fault: Fields = { kind };
  for (const [index, argument] of wanted.entries()) {
    const own = takesAll(argument) ? words.slice(index) : words.slice(index, index + 1);
    const read = readers[argument]?.(own) ?? (readers[argument] || !own[0] ? null : { [argument]: own[0] });
    if (!read) throw new Error(`no fault: ${text}`);
    fault = { ...fault, ...read };
  }
  const isWhole = wanted.length > 0 && (takesAll(wanted.at(-1)!) || words.length === wanted.length);
  if (!isWhole) throw new Error(`no fault: ${text}`);
  return fault as unknown as Fault;
}

/** The inverse of `readFault`. Returns null if the syntax cannot express the fault. */
export function writeFault(fault: Fault): string | null {
  const fields = fault as unknown as Fields;
  const written = argumentsOf[fault.kind].flatMap((argument: string): unknown[] => {
    if (argument === 'port') return [`${fields.port}/${fields.protocol}`];
    if (argument === 'machines') return fields.machines as string[];
    if (argument !== 'quality') return [fields[argument]];
    const { kind: _, from: __, to: ___, ...quality } = fields;
    return Object.entries(quality).map(([field, value]) => `${field}=${value}`);
  });
  const text = [fault.kind, ...written].join(' ');
  try {
    return JSON.stringify(sorted(readFault(text))) === JSON.stringify(sorted(fault)) ? text : null;
  } catch {
    // The text does not parse back, so the syntax cannot express this fault.
    return null;
  }
}

const sorted = (fault: Fault): object =>
  Object.fromEntries(Object.entries(fault).toSorted(([a], [b]) => (a < b ? -1 : 1)));

/** Returns the label of the button that causes the fault. */
export function faultLabel(fault: Fault): string {
  if ('from' in fault) return linkFaultLabel(fault);
  if ('machines' in fault) {
    const nodes = fault.machines.join(', ');
    return fault.kind === 'partition' ? t`Partition ${nodes} from the other nodes` : t`Restore the links of ${nodes}`;
  }
  const node = fault.machine;
  switch (fault.kind) {
    case 'power-off':
      return t`Power off ${node}`;
    case 'power-on':
      return t`Power on ${node}`;
    case 'daemon-stop':
      return t`Stop the daemon on ${node}`;
    case 'daemon-start':
      return t`Start the daemon on ${node}`;
    case 'daemon-restart':
      return t`Restart the daemon on ${node}`;
    case 'daemon-pause':
      return t`Pause the daemon on ${node}`;
    case 'daemon-resume':
      return t`Resume the daemon on ${node}`;
    case 'disk-full':
      return t`Fill the disk of ${node}`;
    case 'disk-mend':
      return t`Repair the disk of ${node}`;
    case 'disk-slow': {
      const { syncMs } = fault;
      return t`Slow the disk of ${node} to ${syncMs} ms per write`;
    }
    case 'disk-lost':
      return fault.what === 'raft' ? t`Delete the Raft data on ${node}` : t`Wipe the disk of ${node}`;
    case 'clock-rate': {
      const { rate } = fault;
      return t`Run the clock of ${node} at ${rate}× speed`;
    }
    case 'clock-jump': {
      const seconds = Math.abs(fault.seconds);
      return fault.seconds < 0
        ? t`Set the clock of ${node} back by ${seconds} s`
        : t`Set the clock of ${node} ahead by ${seconds} s`;
    }
    case 'clock-mend':
      return t`Reset the clock of ${node}`;
    case 'cable-cut':
      return t`Disconnect ${node}`;
    case 'cable-mend':
      return t`Reconnect ${node}`;
    case 'port-close':
    case 'port-open': {
      const port = `${fault.port}/${fault.protocol}`;
      return fault.kind === 'port-close' ? t`Close port ${port} on ${node}` : t`Open port ${port} on ${node}`;
    }
    case 'address-add':
    case 'address-remove': {
      const { address } = fault;
      return fault.kind === 'address-add'
        ? t`Add the address ${address} to ${node}`
        : t`Remove the address ${address} from ${node}`;
    }
    case 'mtu': {
      const { bytes } = fault;
      return t`Set the MTU of ${node} to ${bytes}`;
    }
    case 'machine-create':
      return t`Create the host ${node}`;
    case 'machine-remove':
      return t`Delete the host ${node}`;
    case 'container-crash': {
      const { container } = fault;
      return t`Kill a ${container} container on ${node}`;
    }
  }
}

function linkFaultLabel(fault: Extract<Fault, { from: string }>): string {
  const { from, to } = fault;
  switch (fault.kind) {
    case 'link-cut':
      return t`Cut the link from ${from} to ${to}`;
    case 'link-mend':
      return t`Restore the link from ${from} to ${to}`;
    case 'link-clog':
      return t`Stall the link from ${from} to ${to}`;
    case 'link-unclog':
      return t`Resume the link from ${from} to ${to}`;
    case 'link-quality': {
      const settings = qualityLabel(fault);
      return t`Set the link between ${from} and ${to}: ${settings}`;
    }
  }
}

function qualityLabel(quality: Extract<Fault, { kind: 'link-quality' }>): string {
  const { delayMs, jitterMs } = quality;
  const [loss, duplication, reordering] = [quality.loss, quality.duplication, quality.reordering].map((share) =>
    share === undefined ? undefined : `${Math.round(share * 1000) / 10} %`,
  );
  return [
    delayMs !== undefined && t`delay ${delayMs} ms`,
    jitterMs !== undefined && t`jitter ${jitterMs} ms`,
    loss !== undefined && t`loss ${loss}`,
    duplication !== undefined && t`duplication ${duplication}`,
    reordering !== undefined && t`reordering ${reordering}`,
  ]
    .filter(Boolean)
    .join(', ');
}

/**
 * Resolves a lesson's fault for this cluster: a name prefix becomes the id of the first running container that matches.
 */
export function resolveFault(fault: Fault, { machines }: Pick<Snapshot, 'machines'>): Fault {
  if (fault.kind !== 'container-crash') return fault;
  const containers = machines.find(({ name }) => name === fault.machine)?.containers ?? [];
  const found = containers.find(({ name, state }) => state === 'running' && name.startsWith(fault.container));
  return found ? { ...fault, container: found.id } : fault;
}

/** The inverse of `resolveFault`: replaces a container's id with the name of its service, or with its own name. */
export function portableFault(fault: Fault, { machines, tasks }: Pick<Snapshot, 'machines' | 'tasks'>): Fault {
  if (fault.kind !== 'container-crash') return fault;
  const containers = machines.find(({ name }) => name === fault.machine)?.containers ?? [];
  const found = containers.find(({ id, name }) => id.startsWith(fault.container) || name === fault.container);
  const service = tasks.find(({ id }) => id === found?.taskId)?.serviceName;
  return { ...fault, container: service ?? found?.name ?? fault.container };
}
