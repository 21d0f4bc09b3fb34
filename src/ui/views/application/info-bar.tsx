/** The bar below the diagram. It explains one thing at a time: a step of a followed request, a link, or the picture itself. */

import { plural, t } from '@lingui/core/macro';
import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { JSX, ReactNode } from 'react';
import { Button, CloseButton } from '../../components/button.tsx';
import { useCapability } from '../../state/capabilities.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { ClientRateMenu } from '../canvas/controls/client-rate-menu.tsx';
import { FilterControl } from '../canvas/controls/filter-control.tsx';
import { AskedBackends } from './asked-backends.tsx';
import { type Diagram, isInferred, type Link, linksOf, worstPort } from './diagram.ts';
import { explainHop } from './explain-hop.ts';
import { type Explanation, explainLink } from './explain-link.ts';
import { FailingMenu } from './failing-menu.tsx';
import { FailureTestButton } from './failure-test-button.tsx';
import { FollowButtons } from './follow-buttons.tsx';
import { entrancesOf, stopFollowing, useFollowing, walkFrom } from './follow-request.ts';
import { InferredSwitch } from './inferred-switch.tsx';
import type { Emphasis } from './link-arrows.tsx';
import { byStatus, isProblem } from './link-status.ts';
import type { Collapsing } from './use-collapsing.ts';
import type { Walk } from './use-walk.ts';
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
  const { walk, active } = emphasis;
  const hasTraffic = useCapability('traffic');
  const isPending = useFollowing(({ following }) => following !== null && following.phase !== 'walking');
  const entrances = hasTraffic ? entrancesOf(diagram.shown) : [];
  const problems = problemsOf(diagram);
  const isHint = !walk && !active && !isPending && problems.length === 0;
  // A lesson's text takes the hint's place. The bar keeps its height, so that a failing arrow moves nothing.
  const isSilent = useHiddenParts(({ hidden }) => hidden.includes('send')) && isHint;
  return (
    <div
      data-speaker-only
      className={`flex min-h-11 flex-none items-center gap-x-3 gap-y-1 border-t px-4 py-0.5 @max-2xl:flex-wrap @max-2xl:py-2 ${isSilent ? 'border-transparent' : 'border-line'}`}
    >
      {isSilent && <AskedBackends />}
      <div className={walk ? 'contents @max-5xl:hidden' : 'contents'}>
        <FollowButtons entrances={entrances} />
        <FailureTestButton />
      </div>
      <div
        role="status"
        className={`min-w-0 flex-1 text-lens leading-[19px] @max-2xl:order-first @max-2xl:min-h-[57px] @max-2xl:basis-full ${isSilent ? 'sr-only' : isHint ? HIDDEN_IF_SMALL : ''}`}
      >
        {walk ? (
          <Step walk={walk} link={active} />
        ) : (
          !isSilent && <Situation diagram={diagram} picked={active} hasTraffic={hasTraffic} />
        )}
      </div>
      <div className="ml-auto flex max-w-full flex-none flex-wrap items-center justify-end gap-1">
        {walk ? (
          <StepButtons walk={walk} />
        ) : isPending ? (
          <StopButton />
        ) : (
          <>
            {active && <InferredSwitch link={active} />}
            <FailingMenu diagram={diagram} collapsing={collapsing} />
            <NextProblem problems={problems} emphasis={emphasis} />
            {entrances.length > 0 && <ClientRateMenu />}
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

function Situation(props: { diagram: Diagram; picked: Link | undefined; hasTraffic: boolean }): JSX.Element {
  const { diagram, picked, hasTraffic } = props;
  const following = useFollowing((state) => state.following);
  if (following?.phase === 'sending')
    return <Message headline={t`The request is on its way.`}>{t`Waiting for the answer…`}</Message>;
  if (following?.phase === 'refused')
    return (
      <Message headline={t`The request was not sent.`} isBad>
        {following.message}
      </Message>
    );
  const link = picked ?? problemsOf(diagram)[0];
  const { headline, detail } = link ? explainLink(link) : legendOf(diagram, hasTraffic);
  return (
    <Message headline={headline} isBad={link && isProblem(worstPort(link).status)}>
      {detail}
    </Message>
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

function Message(props: { headline: string; isBad?: boolean | undefined; children: ReactNode }): JSX.Element {
  return (
    <>
      <p className={`font-bold ${props.isBad ? 'text-danger' : ''}`}>{props.headline}</p>
      <p className="text-small wrap-anywhere text-t2">{props.children}</p>
    </>
  );
}

/** Of a longer exchange only the start and the end are shown. */
const EXCHANGE_LENGTH = 84;

function Step({ walk: { hops, step, isVote }, link }: { walk: Walk; link: Link | undefined }): JSX.Element {
  const { sentence, exchange, failure } = explainHop(hops, step, isVote, link);
  const shown =
    exchange.length > EXCHANGE_LENGTH ? `${exchange.slice(0, EXCHANGE_LENGTH - 17)}…${exchange.slice(-16)}` : exchange;
  return (
    <Message headline={sentence} isBad={failure !== null}>
      {failure ?? <code className="font-mono text-caption">{shown}</code>}
    </Message>
  );
}

function StepButtons({ walk: { flow, step, hops, isVote } }: { walk: Walk }): JSX.Element {
  const number = step + 1;
  const total = hops.length;
  // These stay enabled at the ends and wrap around, so that they keep the keyboard focus.
  const move = (by: number) => (): void => walkFrom(flow, (step + by + total) % total, isVote);
  return (
    <>
      {total > 1 && (
        <>
          <Button icon={ChevronLeft} aria-label={t`Previous step`} onClick={move(-1)} />
          <span className="px-1 text-small whitespace-nowrap tabular-nums">{t`${number} of ${total}`}</span>
          <Button icon={ChevronRight} aria-label={t`Next step`} onClick={move(1)} />
        </>
      )}
      <StopButton />
    </>
  );
}

function StopButton(): JSX.Element {
  return <CloseButton aria-label={t`Stop following`} onClick={stopFollowing} />;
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
