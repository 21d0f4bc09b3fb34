/** Finds the layers of the Overview that the caption is about. Those that are automatic then appear. */
import { useLayoutEffect } from 'react';
import { type Layer, SWITCHED_LAYERS } from '../../../course/format/page-parts.ts';
import type { Finding } from '../../../protocol/finding.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { currentOf, type StoryStep, type StoryView } from '../../../protocol/story.ts';
import { useCluster } from '../../state/cluster-store.ts';
import type { LayerFocus } from '../../state/layer-focus.ts';
import { noteTopicalLayers, useLayers } from '../../state/layers.ts';
import { focusOfStory, networksOfStory } from './caption-focus.ts';
import type { Caption } from './caption-text.ts';

type Told = Pick<Caption, 'topic' | 'story' | 'told' | 'lead'>;

/** These steps happen on the nodes. In all others, the managers decide something or wait for somebody. */
const STEPS_ON_NODES: readonly StoryStep[] = [
  'no-rebalance',
  'task-fails',
  'restart-delay',
  'new-task',
  'started',
  'stopped',
  'update-starts',
  'slots',
  'completed',
  'paused',
  'rolled-back',
  'rollback-starts',
  'drained',
  'crash-loop',
  'job-runs',
  'job-completed',
];

/** These matter whatever the caption says, except for a typed request, for as long as they last. */
const LASTING: readonly Finding['code'][] = ['quorum-lost', 'no-manager', 'no-leader', 'partition', 'raft-held'];

const LAYER_OF_FINDING: Partial<Record<Finding['code'], Layer>> = {
  'node-silent': 'managers',
  'manager-stopped': 'managers',
  'manager-still-counts': 'managers',
  'join-pending': 'managers',
  'demotion-blocked': 'managers',
  'several-swarms': 'managers',
  'link-degraded': 'managers',
  'vxlan-blocked': 'networks',
  'mtu-mismatch': 'networks',
  'subnet-overlap': 'networks',
  'address-unreachable': 'networks',
  'no-shared-network': 'networks',
  'internal-but-published': 'networks',
  'port-not-published': 'networks',
  'request-failed': 'networks',
  'requests-failing': 'clients',
  'server-errors': 'clients',
  'update-drops-requests': 'clients',
  overloaded: 'clients',
  'catching-up': 'clients',
  'caught-up': 'clients',
  'volume-left-behind': 'volumes',
  'volume-not-reused': 'volumes',
  'separate-databases': 'volumes',
};

const LAYER_OF_PORT = { management: 'managers', gossip: 'gossip', published: 'networks' } as const;

const layerOfFinding = (finding: Finding): Layer | undefined =>
  finding.code === 'port-blocked' ? LAYER_OF_PORT[finding.figures.carries] : LAYER_OF_FINDING[finding.code];

export function layersOfCaption(caption: Told, snapshot: Snapshot): [Layer[], LayerFocus] {
  const { topic, told } = caption;
  const { findings = [] } = snapshot;
  const story = caption.story && (topic === 'story' || caption.story.phase.is !== 'recap') ? caption.story : null;
  const toldLayers = findings.filter(({ id }) => told.includes(id)).map(layerOfFinding);
  const hasLasting = findings.some(({ code }) => LASTING.includes(code));
  const layers: (Layer | undefined | false)[] = [
    'services',
    // One thing is prominent at a time, so a story's side effects bring no wires.
    ...toldLayers.filter((layer) => topic === 'finding' || layer === 'volumes'),
    hasLasting && topic !== 'request' && 'managers',
    (topic === 'request' || topic === 'followed-request') && 'networks',
    // A request that is lost on its way to a node shows that a load balancer has not heard the news.
    topic === 'request' && snapshot.network?.requests?.findLast(({ kind }) => kind === 'typed')?.lostTowards
      ? 'gossip'
      : false,
    ...(story ? layersOfStory(story, snapshot) : []),
    isAboutVolumes(caption.lead, story, snapshot) && 'volumes',
  ];
  const focus = story && topic === 'story' ? focusOfStory(story, snapshot) : {};
  // Without a leader there are no sessions, and a partition cuts both kinds of link.
  if (hasLasting) focus.managers = findings.some(({ code }) => code === 'partition') ? undefined : 'raft';
  // A request from a host passes only the routing mesh.
  if (topic === 'request' && snapshot.typedRequest?.caller === null) {
    focus.networks = snapshot.networks?.filter(({ ingress }) => ingress).map(({ name }) => name);
    focus.port = snapshot.typedRequest.flow.target.port;
  }
  return [SWITCHED_LAYERS.filter((layer) => layers.includes(layer)), focus];
}

function layersOfStory(story: StoryView, snapshot: Snapshot): Layer[] {
  const { phase, steps, step } = currentOf(story);
  if (phase.is === 'still-serving') return snapshot.network?.loads.some(({ running }) => running) ? ['clients'] : [];
  if (phase.is !== 'recap') {
    const hasGroup = snapshot.machines.filter(({ role }) => role !== null).length > 1;
    return hasGroup && !STEPS_ON_NODES.includes(steps[step]!) ? ['managers'] : [];
  }
  return networksOfStory(story, snapshot).length > 0 ? ['networks'] : [];
}

/** Returns true if the headline names a service that has a volume, or the story has got to the tasks of a node that holds one. */
function isAboutVolumes(headline: string, story: StoryView | null, { services, machines }: Snapshot): boolean {
  const words = headline.split(/[^\w-]+/);
  const isNamed = (name: string): boolean => words.includes(name);
  const volumesOn = machines.map(({ name, volumes = [] }) => ({
    name,
    named: volumes.filter((one) => !one.anonymous),
  }));
  const exists = (source: string): boolean => volumesOn.some(({ named }) => named.some(({ name }) => name === source));
  return (
    story !== null &&
    !['failed', 'heartbeats'].includes(currentOf(story).phase.is) &&
    (volumesOn.some(({ name, named }) => named.length > 0 && story.nodes.includes(name)) ||
      services.some(({ name, mounts }) => isNamed(name) && mounts?.some(({ source }) => exists(source))))
  );
}

/** Publishes the caption's layers. It does nothing while no layer is automatic. */
export function usePublishedLayers(caption: Told): void {
  const isWanted = useLayers(({ modes }) => Object.values(modes).includes('auto'));
  // As text, the result stays equal from one snapshot to the next.
  const json = useCluster(({ snapshot }) =>
    JSON.stringify(isWanted && snapshot ? layersOfCaption(caption, snapshot) : [[], {}]),
  );
  useLayoutEffect(() => noteTopicalLayers(...(JSON.parse(json) as ReturnType<typeof layersOfCaption>)), [json]);
}
