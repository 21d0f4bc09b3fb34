/** The third depth: every hop of the request in a table, with the packet's headers and the details of the current hop beside it. */
import { t } from '@lingui/core/macro';
import { ChevronLeft, ChevronRight, Copy, Play, Square } from 'lucide-react';
import { type JSX, type KeyboardEvent, memo, useEffect, useRef, useState } from 'react';
import { nodeName, stageName, targetName } from '../../../diagnosis/requests/names.ts';
import type { Route } from '../../../diagnosis/requests/route.ts';
import { hasEnded } from '../../../diagnosis/requests/route.ts';
import type { FlowView, Hop } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { stepToNextEvent } from '../../actions/time-control.ts';
import { Button } from '../../components/button.tsx';
import { copyText } from '../../components/copy-text.ts';
import { HopDetails } from './hop-details.tsx';
import { changeText, elapsedText, hopTableText, hopTitle, placeOf, ruleText } from './hop-text.ts';
import { shownHop, useNetworkView } from './shown-request.ts';

/** Other events may lie between two hops of one packet. */
const MAX_EVENTS_PER_HOP = 200;

export function HopTable(props: { snapshot: Snapshot; route: Route; isSample: boolean }): JSX.Element {
  const { snapshot, route, isSample } = props;
  const { flow } = route;
  const index = useNetworkView((state) => shownHop(flow, state.hop));
  return (
    <div className="flex min-h-0 flex-1 flex-col border-t border-line @max-[760px]:flex-none @min-[760px]:flex-row">
      <Rows flow={flow} current={index} />
      <section
        aria-label={t`Current hop`}
        className="flex min-h-0 flex-none flex-col border-line bg-chrome @max-[760px]:border-t @min-[760px]:w-[340px] @min-[760px]:border-l @min-[1200px]:w-[420px]"
      >
        <Stepper snapshot={snapshot} flow={flow} index={index} />
        <HopDetails snapshot={snapshot} route={route} index={index} isSample={isSample} />
      </section>
    </div>
  );
}

/** Moves one hop. Past the newest hop of a request in flight, time advances until there is another. */
async function step(flow: FlowView, index: number): Promise<void> {
  useNetworkView.getState().showHop(flow, index);
  if (index < flow.hops.length || hasEnded(flow)) return;
  for (let count = 0; count < MAX_EVENTS_PER_HOP; count++) {
    const event = await stepToNextEvent();
    if (event === null) return;
    if (!event.objects.includes(`flow:${flow.id}`)) continue;
    if (event.kind === 'packet.hop') useNetworkView.setState({ hop: { flow: flow.id, index } });
    return;
  }
}

function Stepper({ snapshot, flow, index }: { snapshot: Snapshot; flow: FlowView; index: number }) {
  const isReplaying = useNetworkView((state) => state.replaying !== null);
  const [copied, setCopied] = useState({ flow: 0, index: 0, message: '' });
  const { replay, stopReplay } = useNetworkView.getState();
  useEffect(() => stopReplay, [stopReplay]);
  const [number, total] = [index + 1, flow.hops.length];
  const copy = () =>
    void copyText(hopTableText(snapshot, flow)).then((message) => setCopied({ flow: flow.id, index, message }));
  return (
    <div className="flex flex-none flex-wrap items-center gap-1 px-2 pt-1">
      <Button
        variant="quiet"
        icon={ChevronLeft}
        aria-label={t`Previous hop`}
        onClick={() => void step(flow, index - 1)}
      />
      <span className="text-small whitespace-nowrap">{t`Hop ${number} of ${total}`}</span>
      <Button variant="quiet" icon={ChevronRight} aria-label={t`Next hop`} onClick={() => void step(flow, index + 1)} />
      <span role="status" className="ml-auto text-caption text-t2">
        {copied.flow === flow.id && copied.index === index && copied.message}
      </span>
      <Button
        size="small"
        icon={isReplaying ? Square : Play}
        onClick={() => (isReplaying ? stopReplay() : replay(flow))}
      >
        {isReplaying ? t`Stop` : t`Play hops`}
      </Button>
      <Button variant="quiet" icon={Copy} aria-label={t`Copy the hop table as text`} onClick={copy} />
    </div>
  );
}

const Rows = memo(function Rows({ flow, current }: { flow: FlowView; current: number }) {
  const region = useRef<HTMLElement>(null);
  const target = targetName(flow);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the current row is found in the DOM, and changes with these.
  useEffect(() => {
    // Only the table scrolls; scrollIntoView would move the view around it too.
    const scroller = region.current;
    const row = scroller?.querySelector<HTMLElement>('[aria-current]');
    if (!scroller || !row) return;
    const header = scroller.querySelector('thead')?.offsetHeight ?? 0;
    const isVisible =
      row.offsetTop - header >= scroller.scrollTop &&
      row.offsetTop + row.offsetHeight <= scroller.scrollTop + scroller.clientHeight;
    if (!isVisible) scroller.scrollTop = row.offsetTop - (scroller.clientHeight + header - row.offsetHeight) / 2;
  }, [current, flow.id]);
  const onKeyDown = (event: KeyboardEvent) => {
    const moves: Record<string, number> = {
      ArrowDown: current + 1,
      ArrowRight: current + 1,
      ArrowUp: current - 1,
      ArrowLeft: current - 1,
      Home: 0,
      End: flow.hops.length - 1,
    };
    const to = moves[event.key];
    if (to === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    useNetworkView.getState().showHop(flow, to);
  };
  const heading = 'py-1 pr-3 font-normal';
  return (
    <section
      ref={region}
      aria-label={t`Hops of ${target}; use the arrow keys to step`}
      data-own-arrows
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard.
      tabIndex={0}
      onKeyDown={onKeyDown}
      className="relative min-h-0 min-w-0 overflow-y-auto @max-[760px]:max-h-52 @min-[760px]:flex-1"
    >
      <table className="w-full border-collapse text-left text-small">
        <thead className="sticky top-0 bg-stage text-caption text-t2">
          <tr>
            <th scope="col" className={`${heading} pl-4`}>{t`Hop`}</th>
            <th scope="col" className={`${heading} @max-[1200px]:hidden`}>
              ms
            </th>
            <th scope="col" className={heading}>{t`Node`}</th>
            <th scope="col" className={heading}>{t`Stage`}</th>
            <th scope="col" className={heading}>{t`What happens`}</th>
            <th scope="col" className={`${heading} @max-[1100px]:hidden`}>{t`Change`}</th>
            <th scope="col" className={`${heading} @max-[1700px]:hidden`}>{t`Rule`}</th>
          </tr>
        </thead>
        <tbody>
          {flow.hops.map((hop, index) => (
            <Row key={hop.step} flow={flow} hop={hop} index={index} isCurrent={index === current} />
          ))}
        </tbody>
      </table>
    </section>
  );
});

function Row({ flow, hop, index, isCurrent }: { flow: FlowView; hop: Hop; index: number; isCurrent: boolean }) {
  const before = flow.hops[index - 1];
  const place = placeOf(flow, hop);
  const startsGroup = !before || placeOf(flow, before).machine !== place.machine || before.way !== hop.way;
  const look = isCurrent
    ? 'bg-inverse font-semibold text-on-inverse'
    : `hover:bg-raise ${hop.result === 'dropped' ? 'font-semibold text-danger' : hop.way === 'back' ? 'text-t2' : ''}`;
  const cell = 'py-[3px] pr-3';
  const direction = hop.way === 'back' ? t`reply` : t`request`;
  return (
    <tr
      aria-current={isCurrent ? 'step' : undefined}
      className={`cursor-pointer border-t align-top ${startsGroup ? 'border-line2' : 'border-line'} ${look}`}
      onClick={() => useNetworkView.getState().showHop(flow, index)}
    >
      <td className={`${cell} pl-4 whitespace-nowrap`}>
        {index + 1}{' '}
        <span role="img" aria-label={direction} data-hint={direction}>
          {hop.way === 'back' ? '←' : '→'}
        </span>
      </td>
      <td className={`${cell} font-mono text-caption @max-[1200px]:hidden`}>{elapsedText(flow, hop)}</td>
      <td className={`${cell} ${startsGroup ? 'font-bold' : ''}`}>{nodeName(place)}</td>
      <td className={cell}>{stageName(place.room)}</td>
      <td className={cell}>{hopTitle(hop)}</td>
      <td className={`${cell} font-mono text-caption @max-[1100px]:hidden`}>{changeText(hop)}</td>
      <td className={`${cell} @max-[1700px]:hidden`}>{ruleText(hop)}</td>
    </tr>
  );
}
