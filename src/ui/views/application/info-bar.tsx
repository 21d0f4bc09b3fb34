/** The bar below the diagram. It explains a link or the picture itself, and leaves a followed request to the caption. */

import { plural, t } from '@lingui/core/macro';
import type { JSX, ReactNode } from 'react';
import { Button } from '../../components/button.tsx';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { machineNamed } from '../../state/rows.ts';
import { ClientRateButton } from '../canvas/controls/client-controls.tsx';
import { FilterControl } from '../canvas/controls/filter-control.tsx';
import { isCutOff } from '../canvas/cut-off.ts';
import { AskedBackends } from './asked-backends.tsx';
import { type Diagram, isInferred, type Link, linksOf, worstPort } from './diagram.ts';
import { entrancesOf } from './entrances.ts';
import { bottleneckText, type Explanation, entryText, explainLink } from './explain-link.ts';
import { FailingMenu } from './failing-menu.tsx';
import { FailureTestButton } from './failure-test-button.tsx';
import { FollowButtons } from './follow-buttons.tsx';
import { InferredSwitch } from './inferred-switch.tsx';
import type { Emphasis } from './link-arrows.tsx';
import { byStatus, isProblem } from './link-status.ts';
import type { Collapsing } from './use-collapsing.ts';
import { takesVotes } from './workloads.ts';

/** In a narrow and low view, a general hint would take as much room as the diagram. */
const HIDDEN_IF_SMALL = '@max-2xl:[@container(max-height:420px)]:hidden';

interface Props {
  diagram: Diagram;
  emphasis: Emphasis;
  collapsing: Collapsing | null;
  /** Further controls of the diagram. */
  children: ReactNode;
}

export function InfoBar({ diagram, emphasis, collapsing, children }: Props): JSX.Element {
  const { followed, active } = emphasis;
  const hasTraffic = useCapability('traffic');
  const entrances = hasTraffic ? entrancesOf(diagram.shown) : [];
  const problems = problemsOf(diagram);
  const isHint = !active && problems.length === 0 && !waitingLink(diagram);
  // A lesson's text takes the hint's place. The bar keeps its height, so that a failing arrow moves nothing.
  const isSilent = useHiddenParts(({ hidden }) => hidden.includes('send')) && (isHint || followed !== null);
  return (
    <div
      data-speaker-only
      className={`flex min-h-11 flex-none items-center gap-x-3 gap-y-1 px-4 py-0.5 @max-2xl:flex-wrap @max-2xl:py-2 ${isSilent ? '' : 'rounded-card bg-card'} ${followed ? '@max-2xl:hidden' : ''}`}
    >
      {isSilent && <AskedBackends />}
      <FollowButtons entrances={entrances} />
      {!followed && <FailureTestButton />}
      <div
        role="status"
        className={`min-w-0 flex-1 text-lens leading-[19px] @max-2xl:order-first @max-2xl:min-h-[57px] @max-2xl:basis-full ${isSilent || followed ? 'sr-only' : isHint ? HIDDEN_IF_SMALL : ''}`}
      >
        {!isSilent && !followed && <Situation diagram={diagram} picked={active} hasTraffic={hasTraffic} />}
      </div>
      <div className="ml-auto flex max-w-full flex-none flex-wrap items-center justify-end gap-1">
        {followed ? (
          children
        ) : (
          <>
            {active && <InferredSwitch link={active} />}
            <FailingMenu diagram={diagram} collapsing={collapsing} />
            <NextProblem problems={problems} emphasis={emphasis} />
            {entrances.length > 0 && <ClientRateButton />}
            {children}
            <FilterControl />
          </>
        )}
      </div>
    </div>
  );
}

function problemsOf(diagram: Diagram): Link[] {
  const problems = linksOf(diagram).filter((link) => isProblem(worstPort(link).status));
  // A back end that fails is usually the reason for the errors that clients see, so it comes first.
  return problems.sort((a, b) => Number(!a.from) - Number(!b.from) || byStatus(worstPort(a), worstPort(b)));
}

const waitingLink = (diagram: Diagram): Link | undefined =>
  linksOf(diagram).find((link) => worstPort(link).status === 'waiting');

function Situation(props: { diagram: Diagram; picked: Link | undefined; hasTraffic: boolean }): JSX.Element {
  const { diagram, picked, hasTraffic } = props;
  const problems = problemsOf(diagram).filter((one) => !picked || one === picked);
  const link = picked ?? problems[0] ?? waitingLink(diagram);
  const bottleneck = useCluster(({ snapshot }) => (link ? bottleneckText(link, snapshot?.findings ?? []) : ''));
  const { headline, detail: own } = link ? explainLink(link) : legendOf(diagram, hasTraffic);
  const entry = useCluster(({ snapshot }) =>
    entryText(
      problems,
      (node) => snapshot !== null && (machineNamed(snapshot, node)?.power === false || isCutOff(snapshot, node)),
    ),
  );
  const detail = `${own} ${bottleneck || entry}`.trim();
  return (
    <>
      <p className={`font-bold ${link && isProblem(worstPort(link).status) ? 'text-danger' : ''}`}>{headline}</p>
      <p className="text-small wrap-anywhere text-t2">{detail}</p>
    </>
  );
}

function legendOf(diagram: Diagram, hasTraffic: boolean): Explanation {
  const { shown, groups } = diagram;
  const boxes = groups.flatMap((group) => [...group.boxes.values()]);
  const hasNetworks = shown.some(({ networks }) => networks.length > 0) || boxes.some(({ kind }) => kind === 'vacancy');
  if (!hasTraffic)
    return {
      headline: t`Boxes are services, shown with their networks.`,
      detail: t`Docker does not report the connections of a real swarm, so there are no arrows between services.`,
    };
  if (shown.some(({ news }) => news?.some(({ stage }) => stage !== 'started')))
    return {
      headline: t`Each service counts its running and desired tasks.`,
      detail: t`Arrows show who has called whom, on which port. Dots are recent requests.`,
    };
  const voting = shown.find(takesVotes);
  if (voting && !linksOf(diagram).some(({ from }) => from === voting)) {
    const { name } = voting;
    return {
      headline: t`No arrow leaves ${name} yet.`,
      detail: t`Arrows appear as services connect. Once all of them run, cast a vote and follow it.`,
    };
  }
  if (linksOf(diagram).some(isInferred))
    return {
      headline: t`Dashed arrows are inferred.`,
      detail: t`Choose one to see its source, or to switch it off.`,
    };
  if (hasNetworks)
    return {
      headline: t`Services find each other by name only on a shared network.`,
      detail: t`Choose a network to see its services, or a port to see its requests.`,
    };
  return {
    headline: t`Clients reach a service through its published port.`,
    detail: t`To call each other by name, services need a shared overlay network. The Voting app scenario has two.`,
  };
}

function NextProblem({ problems, emphasis }: { problems: readonly Link[]; emphasis: Emphasis }): JSX.Element | null {
  const shown = problems.indexOf(emphasis.active ?? problems[0]!);
  const next = problems[(shown + 1) % problems.length];
  const count = problems.length;
  if (!next || next === problems[shown]) return null;
  return (
    <Button variant="danger" size="small" tooltip={t`Explain the next one`} onClick={() => emphasis.onPick(next)}>
      {plural(count, { one: '# failing arrow', other: '# failing arrows' })}
    </Button>
  );
}
