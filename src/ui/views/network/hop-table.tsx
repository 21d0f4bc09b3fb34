/** The Network view's third level of detail: a table of the request's hops, beside the current hop's details. */
import { t } from '@lingui/core/macro';
import { type JSX, type KeyboardEvent, memo, type RefObject, useCallback, useEffect, useRef, useState } from 'react';
import { nodeName, stageName, targetName } from '../../../diagnosis/requests/names.ts';
import type { Route } from '../../../diagnosis/requests/route.ts';
import type { FlowView, Hop } from '../../../protocol/network-view.ts';
import { card } from '../../components/surfaces.ts';
import { StepAddresses } from '../shared/request/step-addresses.tsx';
import { CopyButton, HopDetails } from './hop-details.tsx';
import { changeText, elapsedText, hopTableText, hopTitle, locationOf, ruleText } from './hop-text.ts';
import { useViewContext } from './view-context.ts';

export function HopTable({ route }: { route: Route }): JSX.Element {
  const { snapshot, subject } = useViewContext();
  const { followed } = subject;
  const { flow } = route;
  const requestKey = `${flow.id} ${flow.openedAt} ${followed?.index}`;
  const [chosen, choose] = useState({ subject: '', index: 0 });
  const onChoose = useCallback((index: number) => choose({ subject: requestKey, index }), [requestKey]);
  const marked = flow.hops.filter((hop) => followed?.step.hops.some(({ step }) => step === hop.step));
  const defaultHop = mostInformative(followed && followed.step.kind !== 'recap' ? marked : flow.hops);
  const defaultIndex = defaultHop ? flow.hops.indexOf(defaultHop) : flow.hops.length - 1;
  // The user's choice holds only for the request and step in which it was made.
  const wanted = chosen.subject === requestKey ? chosen.index : defaultIndex;
  const index = Math.max(0, Math.min(flow.hops.length - 1, wanted));
  // A reused connection may have only its hops on the wire recorded, which a note below the table explains.
  const isPartial =
    followed?.exchange.reused && flow.hops.every(({ room, result }) => room === 'wire' || result !== 'passed');
  const scroller = useScrollToCurrentRow(flow, index);
  const target = targetName(flow);
  const number = index + 1;
  const total = flow.hops.length;
  const onKeyDown = (event: KeyboardEvent): void => {
    const previous = index - 1;
    const next = index + 1;
    const moves = {
      ArrowUp: previous,
      ArrowLeft: previous,
      ArrowDown: next,
      ArrowRight: next,
      Home: 0,
      End: total - 1,
    };
    if (!(event.key in moves) || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    onChoose(moves[event.key as keyof typeof moves]);
  };
  return (
    <div className="flex min-h-0 flex-1 flex-col border-t border-line @max-[760px]:flex-none @min-[760px]:flex-row">
      <section
        ref={scroller}
        aria-label={t`Hops of ${target}; use the arrow keys to step`}
        data-own-arrows
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard.
        tabIndex={0}
        onKeyDown={onKeyDown}
        className="relative min-h-0 min-w-0 overflow-y-auto @max-[760px]:max-h-52 @min-[760px]:flex-1"
      >
        <table className="w-full border-collapse text-left text-small">
          <ColumnHeadings />
          <tbody>
            {flow.hops.map((hop, at) => (
              <Row
                key={hop.step}
                {...{ flow, hop, onChoose }}
                isMarked={marked.includes(hop)}
                isCurrent={at === index}
              />
            ))}
          </tbody>
        </table>
        {isPartial && (
          <p className="px-4 py-2 text-body text-t2">{t`This connection was opened earlier, so its hops inside the nodes were not recorded.`}</p>
        )}
      </section>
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
            <div key={`${requestKey} ${index}`} className="flex flex-none items-center gap-1 px-3 pt-1">
              <span className="text-small whitespace-nowrap">{t`Hop ${number} of ${total}`}</span>
              <CopyButton label={t`Copy the hop table as text`} text={() => hopTableText(snapshot, flow)} />
            </div>
            <HopDetails route={route} index={index} />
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

/** Returns a ref for the table's scroller. It centres the current row when that is out of sight, or rows are added. */
function useScrollToCurrentRow(flow: FlowView, current: number): RefObject<HTMLElement | null> {
  const region = useRef<HTMLElement>(null);
  const rowCount = useRef(0);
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
  return region;
}

function ColumnHeadings(): JSX.Element {
  const heading = 'py-1 pr-3 font-normal';
  return (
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
  );
}

interface RowProps {
  flow: FlowView;
  hop: Hop;
  isCurrent: boolean;
  /** The hop is part of the followed request's current step. */
  isMarked: boolean;
  onChoose(index: number): void;
}

const Row = memo(function Row({ flow, hop, isCurrent, isMarked, onChoose }: RowProps): JSX.Element {
  const index = flow.hops.indexOf(hop);
  const before = flow.hops[index - 1];
  const place = locationOf(flow, hop);
  const startsGroup = !before || locationOf(flow, before).machine !== place.machine || before.way !== hop.way;
  const background = isMarked ? 'bg-accent-soft' : 'hover:bg-raise';
  const wayColour = hop.way === 'back' ? 'text-t2' : '';
  const colour = hop.result === 'dropped' ? 'font-semibold text-danger' : wayColour;
  const rowClasses = isCurrent ? 'bg-inverse font-semibold text-on-inverse' : `${background} ${colour}`;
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
