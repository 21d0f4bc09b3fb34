/** The Network view's third level of detail: a table of the request's hops, beside the current hop's details. */
import { t } from '@lingui/core/macro';
import { Copy } from 'lucide-react';
import { type JSX, type KeyboardEvent, memo, type ReactNode, useCallback, useEffect, useRef, useState } from 'react';
import { nodeName, stageName, targetName } from '../../../diagnosis/requests/names.ts';
import type { Route } from '../../../diagnosis/requests/route.ts';
import type { FlowView, Hop } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { Button } from '../../components/button.tsx';
import { copyText } from '../../components/copy-text.ts';
import { card } from '../../components/surfaces.ts';
import type { Followed } from '../../state/followed.ts';
import { StepAddresses } from '../canvas/request/step-addresses.tsx';
import { HopDetails } from './hop-details.tsx';
import { changeText, elapsedText, hopTableText, hopTitle, locationOf, ruleText } from './hop-text.ts';

interface Props {
  snapshot: Snapshot;
  route: Route;
  followed: Followed | null;
  hasEvents: boolean;
}

export function HopTable({ snapshot, route, followed, hasEvents }: Props): JSX.Element {
  const { flow } = route;
  const requestKey = `${flow.id} ${flow.openedAt} ${followed?.index}`;
  const [chosen, choose] = useState({ subject: '', index: 0 });
  const onChoose = useCallback((index: number) => choose({ subject: requestKey, index }), [requestKey]);
  const marked = flow.hops.filter((hop) => followed?.step.hops.some(({ step }) => step === hop.step));
  const defaultHop = mostInformative(followed && followed.step.kind !== 'recap' ? marked : flow.hops);
  // The user's choice holds only for the request and step in which it was made. Infinity is the last hop.
  const wanted = chosen.subject === requestKey ? chosen.index : defaultHop ? flow.hops.indexOf(defaultHop) : Infinity;
  const index = Math.max(0, Math.min(flow.hops.length - 1, wanted));
  const isPartial =
    followed?.exchange.reused && flow.hops.every(({ room, result }) => room === 'wire' || result !== 'passed');
  return (
    <div className="flex min-h-0 flex-1 flex-col border-t border-line @max-[760px]:flex-none @min-[760px]:flex-row">
      <Rows {...{ flow, marked }} current={index} onChoose={onChoose}>
        {isPartial && (
          <p className="px-4 py-2 text-body text-t2">{t`This connection was opened earlier, so its hops inside the nodes were not recorded.`}</p>
        )}
      </Rows>
      <section
        aria-label={t`Current hop`}
        className={`flex min-h-0 flex-none flex-col ${card} @min-[760px]:w-[340px] @min-[1200px]:w-[420px]`}
      >
        {followed && flow.hops.length === 0 ? (
          <div className="overflow-y-auto px-3 py-2">
            <StepAddresses step={followed.step} />
          </div>
        ) : (
          <>
            <DetailsHeading key={`${requestKey} ${index}`} {...{ snapshot, flow, index }} />
            <HopDetails {...{ snapshot, route, index, hasEvents }} />
          </>
        )}
      </section>
    </div>
  );
}

const mostInformative = (hops: readonly Hop[]): Hop | undefined =>
  hops.find(({ result }) => result === 'dropped') ??
  hops.find(({ room, encapsulation }) => room === 'wire' && encapsulation) ??
  hops.find(({ room }) => room === 'ipvs') ??
  hops.find(({ result }) => result === 'delivered');

function DetailsHeading({ snapshot, flow, index }: { snapshot: Snapshot; flow: FlowView; index: number }): JSX.Element {
  const [message, setMessage] = useState('');
  const [number, total] = [index + 1, flow.hops.length];
  const copy = (): void => void copyText(hopTableText(snapshot, flow)).then(setMessage);
  return (
    <div className="flex flex-none items-center gap-1 px-3 pt-1">
      <span className="text-small whitespace-nowrap">{t`Hop ${number} of ${total}`}</span>
      <span role="status" className="ml-auto text-caption text-t2">
        {message}
      </span>
      <Button variant="quiet" size="small" icon={Copy} aria-label={t`Copy the hop table as text`} onClick={copy} />
    </div>
  );
}

interface RowsProps {
  flow: FlowView;
  /** The hops of the followed request's current step. */
  marked: readonly Hop[];
  /** The index of the hop whose details are shown. */
  current: number;
  onChoose(index: number): void;
  children: ReactNode;
}

function Rows({ flow, marked, current, onChoose, children }: RowsProps): JSX.Element {
  const region = useRef<HTMLElement>(null);
  const rowCount = useRef(0);
  const target = targetName(flow);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the current row is found in the DOM, and changes with these.
  useEffect(() => {
    // Only the table scrolls; scrollIntoView would move the view around it too.
    const scroller = region.current;
    const row = scroller?.querySelector<HTMLElement>('[aria-current]');
    if (!scroller || !row) return;
    const hasNewRows = rowCount.current !== flow.hops.length;
    rowCount.current = flow.hops.length;
    const header = scroller.querySelector('thead')?.offsetHeight ?? 0;
    const isVisible =
      row.offsetTop - header >= scroller.scrollTop &&
      row.offsetTop + row.offsetHeight <= scroller.scrollTop + scroller.clientHeight;
    if (!isVisible || hasNewRows)
      scroller.scrollTop = row.offsetTop - (scroller.clientHeight + header - row.offsetHeight) / 2;
  }, [current, flow.id, flow.hops.length]);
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
    onChoose(to);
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
            <Row
              key={hop.step}
              {...{ flow, hop, index, onChoose }}
              isMarked={marked.includes(hop)}
              isCurrent={index === current}
            />
          ))}
        </tbody>
      </table>
      {children}
    </section>
  );
}

interface RowProps extends Pick<RowsProps, 'flow' | 'onChoose'> {
  hop: Hop;
  index: number;
  isCurrent: boolean;
  isMarked: boolean;
}

const Row = memo(function Row({ flow, hop, index, isCurrent, isMarked, onChoose }: RowProps): JSX.Element {
  const before = flow.hops[index - 1];
  const place = locationOf(flow, hop);
  const startsGroup = !before || locationOf(flow, before).machine !== place.machine || before.way !== hop.way;
  const rowClasses = isCurrent
    ? 'bg-inverse font-semibold text-on-inverse'
    : `${isMarked ? 'bg-accent-soft' : 'hover:bg-raise'} ${hop.result === 'dropped' ? 'font-semibold text-danger' : hop.way === 'back' ? 'text-t2' : ''}`;
  const cell = 'py-[3px] pr-3';
  const direction = hop.way === 'back' ? t`reply` : t`request`;
  return (
    <tr
      data-in-step={isMarked || undefined}
      aria-current={isCurrent ? 'step' : undefined}
      className={`cursor-pointer border-t align-top ${startsGroup ? 'border-line2' : 'border-line'} ${rowClasses}`}
      onClick={() => onChoose(index)}
    >
      <td className={`${cell} pl-4 whitespace-nowrap ${isMarked ? 'shadow-[inset_5px_0_var(--accent)]' : ''}`}>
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
});
