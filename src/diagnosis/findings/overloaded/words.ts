/** The user-facing text for the finding that a service is overloaded. `figures` is the data from rule.ts. */
import { plural, t } from '@lingui/core/macro';
import { i18n } from '#i18n';
import { numberText } from '../../../lib/number-text.ts';
import type { OverloadFigures, Relief, ServiceRelief } from '../../../protocol/finding.ts';
import { type Remedy, runCommand } from '../../words/findings/remedy.ts';
import { type FindingTextBuilder, sentences } from '../../words/findings/words.ts';
import { type QuickFix, shortList } from '../../words/wording.ts';

/** A node that has just joined is Unknown, and gets no tasks until it is Ready. */
const AWAIT_NODES = 'while docker node ls | grep -q Unknown; do sleep 1; done';

export const words: FindingTextBuilder<'overloaded'> = ({ subject: { name: service }, figures }, loss) => {
  // `bound` is the bottleneck, and `fixed` says why the service cannot be scaled. `loss` is a lost node's finding.
  const { bound, fixed, isScaled, relief: advice, tasks } = figures;
  const node = loss?.subject.name;
  const lacksOnlyReplicas = bound === 'core' && !fixed;
  const bottleneck = bottleneckText(figures);
  const aboutCallers = callersText(figures);
  const [cause = '', ...details] = [
    node ? t`Without ${node}, the load is too much for the rest.` : '',
    lacksOnlyReplicas && isScaled ? t`${tasks} tasks are still not enough.` : '',
    ...(lacksOnlyReplicas ? [aboutCallers, bottleneck] : [bottleneck, aboutCallers]),
  ].filter(Boolean);
  const fix = advice && fixOf(service, advice, figures);
  return {
    symptom: symptomOf(service, figures),
    cause,
    details: sentences(...details),
    command: 'docker stats --no-stream',
    host: figures.node,
    remedy: fix ? remedyOf(fix, figures) : adviceOf(figures),
    // One click must not cost a database its data.
    ...(fix && fixed !== 'data' && { fix }),
  };
};

function symptomOf(service: string, figures: OverloadFigures): string {
  const [arriving, capacity] = [numberText(figures.arriving, i18n.locale), numberText(figures.capacity, i18n.locale)];
  const { node, queue, isLocal } = figures;
  if (figures.arriving <= figures.capacity) return t`${service} has no CPU time to spare, so its backlog stays.`;
  if (queue) return t`${service} gets ${arriving} items a second and can process ${capacity}.`;
  return isLocal
    ? t`A task of ${service} on ${node} gets ${arriving} requests a second and can answer ${capacity}.`
    : t`${service} gets ${arriving} requests a second and can answer ${capacity}.`;
}

function bottleneckText({ bound, fixed, node, limit }: OverloadFigures): string {
  const cpus = numberText(limit, i18n.locale);
  switch (bound) {
    case 'limit':
      return t`Each task is limited to ${cpus} CPUs.`;
    case 'cluster':
      return t`More replicas cannot fix that, because its nodes have too little room.`;
    case 'uneven':
      return t`Its callers keep to that task, while another gets nothing.`;
    case 'node':
      return fixed
        ? t`It shares the cores of ${node} with other busy tasks.`
        : t`${node} is full, and other nodes help only once they get more tasks.`;
    case 'core':
      if (fixed === 'data') return t`It stores data, which more replicas would not share.`;
      return fixed
        ? t`A global service has only one task on each node.`
        : t`It needs more replicas, and Swarm does not add them by itself.`;
  }
}

function callersText(figures: OverloadFigures): string {
  const [callers, queue] = [shortList(figures.callers), figures.queue];
  if (!callers) return '';
  return queue
    ? t`They pile up in ${queue}, and scaling ${callers} does not help.`
    : t`It is the bottleneck, so scaling ${callers} does not help.`;
}

/** Builds the button that applies the advice. `via` has the replica counts to pass through on the way. */
function fixOf(service: string, advice: Relief, { via }: OverloadFigures): QuickFix {
  // Without `-d`, each step waits for its tasks.
  const steps = via.map((replicas) => `docker service scale ${service}=${replicas}`);
  const inSteps = (change: ServiceRelief): string => [...steps, changeOf(service, change).command].join(' && ');
  if (advice.is !== 'nodes') return { label: changeOf(service, advice).label, command: inSteps(advice) };
  const { count, next } = advice;
  const label = next?.replicas
    ? plural(count, { one: 'Add # node and scale', other: 'Add # nodes and scale' })
    : plural(count, { one: 'Add # node', other: 'Add # nodes' });
  return { label, nodes: count, ...(next && { command: `${AWAIT_NODES} && ${inSteps(next)}` }) };
}

function changeOf(service: string, advice: ServiceRelief): { label: string; command: string } {
  const scaling = 'replicas' in advice ? ` --replicas ${advice.replicas}` : '';
  switch (advice.is) {
    case 'scale': {
      const { replicas } = advice;
      return { label: t`Scale to ${replicas}`, command: `docker service scale -d ${service}=${replicas}` };
    }
    case 'limit': {
      const flags = `--limit-cpu ${advice.limit}${scaling}`;
      const label = advice.replicas ? t`Raise the limit and scale` : t`Raise the limit`;
      return { label, command: `docker service update -d ${flags} ${service}` };
    }
    case 'spread':
      return {
        label: scaling ? t`Spread and scale` : t`Spread the tasks`,
        command: `docker service update -d --force${scaling} ${service}`,
      };
  }
}

function remedyOf(fix: QuickFix, { fixed }: OverloadFigures): Remedy {
  const { label, nodes, command } = fix;
  if (nodes)
    return [
      `${label}.`,
      !fixed && t`A new node helps only once it gets tasks.`,
      command && runCommand(command, { when: 'advice-followed' }),
    ];
  return [
    command && runCommand(command),
    fixed === 'data' && t`That replaces the task, so first make sure that the new one finds its data.`,
  ];
}

function adviceOf({ bound, fixed, node }: OverloadFigures): string {
  if (bound === 'uneven') return t`Swarm balances connections, not requests, so make the callers open new ones.`;
  if (fixed === 'data')
    return bound === 'node'
      ? t`Move the other busy tasks off ${node}.`
      : t`Send it fewer requests, for example with a cache, or make each one cheaper.`;
  return fixed || bound === 'cluster'
    ? t`Give it more nodes that it may run on, or send it fewer requests.`
    : t`It keeps up once all of its replicas run.`;
}
