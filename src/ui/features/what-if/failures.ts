/** Lets a question be about another failure: another node or service, or another kind of failure. */
import { t } from '@lingui/core/macro';
import { shortList } from '../../../diagnosis/words/wording.ts';
import { faultFromArguments, writeFault } from '../../../protocol/fault-syntax.ts';
import {
  type Answer,
  type Circumstances,
  FAILURE_KINDS,
  type Failure,
  type FailureKind,
  type Inquiry,
} from '../../../protocol/what-if.ts';
import type { MenuItem, MenuSection } from '../../components/menu.tsx';

/** Follows the name of the node or service. */
export const kindText = (kind: FailureKind): string =>
  ({
    'power-off': t`lost power`,
    'cable-cut': t`was disconnected`,
    'daemon-stop': t`lost its daemon`,
    'disk-lost': t`lost its disk`,
    drain: t`was drained`,
    'container-crash': t`lost a task`,
  })[kind];

export const failureText = ({ target, kind }: Failure): string => `${target} ${kindText(kind)}`;

/** Returns the failure that the menus have chosen, unless that is the action's own, or the cluster does not allow it. */
export function chosenFailure({ target, failure }: Inquiry, circumstances: Circumstances): Failure | undefined {
  const own = circumstances.failure;
  const chosen: Failure = { target: target ?? own?.target ?? '', kind: failure ?? own?.kind ?? 'power-off' };
  const isOwn = chosen.target === own?.target && chosen.kind === own.kind;
  return !isOwn && failureLines(chosen, circumstances) ? chosen : undefined;
}

/** The failure to compare the action with, until the user has chosen one. */
export function anotherFailure({ nodes, targets, failure }: Circumstances): Failure | undefined {
  const node = nodes.findLast(({ name, isUp }) => isUp && !targets.includes(name)) ?? nodes[0];
  return (
    node && { target: node.name, kind: failure && failure.kind !== 'container-crash' ? failure.kind : 'power-off' }
  );
}

export function failureLines({ target, kind }: Failure, { hosts, containers }: Circumstances): string[] | undefined {
  if (kind !== 'container-crash') {
    if (!hosts.includes(target)) return undefined;
    return [kind === 'drain' ? `docker node update --availability drain ${target}` : faultLine(kind, target)];
  }
  const container = containers.find(({ service }) => service === target);
  return container && [faultLine(kind, container.host, container.name)];
}

/** A line has to spell out the arguments that have a default. */
const faultLine = (kind: string, ...args: string[]): string => `!${writeFault(faultFromArguments(kind, args))}`;

/** Returns the lines of a fault that has no menus, such as a slow disk, on another host. */
export function linesHitting(target: string | undefined, { fault, hosts }: Circumstances): string[] | undefined {
  const text = fault && target !== undefined && hosts.includes(target) && writeFault({ ...fault, machine: target });
  return text ? [`!${text}`] : undefined;
}

export function failureMenus(
  shown: Failure,
  { nodes, containers, leader }: Circumstances,
  choose: (failure: Failure) => void,
): { targets: MenuSection[]; kinds: MenuSection } {
  const isOfNode = shown.kind !== 'container-crash';
  const item = (label: string, failure: Failure, description?: string): MenuItem => ({
    id: `${failure.kind} ${failure.target}`,
    label,
    description,
    checked: failure.target === shown.target && failure.kind === shown.kind,
    onAction: () => choose(failure),
  });
  const servicesOn = (node?: string): string[] => [
    ...new Set(containers.flatMap(({ service, host }) => (node === undefined || host === node ? service : []))),
  ];
  const ofNodes = nodes
    .filter(({ isUp }) => isUp)
    .map(({ name, role }) => {
      const roleText = name === leader ? t`Leader` : role === 'manager' ? t`Manager` : t`Worker`;
      const failure: Failure = { target: name, kind: isOfNode ? shown.kind : 'power-off' };
      return item(name, failure, [roleText, shortList(servicesOn(name))].filter(Boolean).join(' · '));
    });
  const ofServices = servicesOn().map((target) => item(target, { target, kind: 'container-crash' }));
  const kinds = FAILURE_KINDS.filter((kind) => (kind !== 'container-crash') === isOfNode);
  return {
    targets: [
      { title: t`Nodes`, selection: 'single', items: ofNodes },
      { title: t`Services`, selection: 'single', items: ofServices },
    ],
    kinds: { selection: 'single', items: kinds.map((kind) => item(kindText(kind), { ...shown, kind })) },
  };
}

/** Returns a host that runs the service with the change. Losing a manager, let alone the leader, has other effects too. */
export function hostRunning(
  service: string,
  { variants }: Answer,
  { nodes, leader }: Circumstances,
): string | undefined {
  const rank = (host: string): number =>
    host === leader ? 2 : Number(nodes.some(({ name, role }) => name === host && role === 'manager'));
  const hosts = variants.at(-1)!.placement.flatMap((task) => (task.service === service ? task.host : []));
  return hosts.sort((a, b) => rank(a) - rank(b))[0];
}
