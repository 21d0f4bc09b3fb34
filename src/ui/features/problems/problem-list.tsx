/**
 * The problem list. It floats over the view, clear of the objects with the worst problems, and stays open while the
 * user works elsewhere. Long lists are paged, so that hundreds of findings render as fast as a few.
 */
import { plural, t } from '@lingui/core/macro';
import {
  type JSX,
  type KeyboardEvent,
  type ReactNode,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { subjectOf } from '../../../diagnosis/findings/finding-words.ts';
import type { Finding, Severity } from '../../../protocol/finding.ts';
import { FindingEntry } from '../../actions/finding-entry.tsx';
import { Button, CloseButton } from '../../components/button.tsx';
import { floatingCard } from '../../components/surfaces.ts';
import { useIsPhone } from '../../state/breakpoints.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { currentFindings } from '../../state/findings.ts';
import { useThrottled } from '../../state/hooks.ts';
import { usePanelPosition } from '../../views/panel-position.ts';
import { measureIn } from '../../views/shared/objects/object-boxes.ts';
import { closeProblemList, PROBLEM_LIST_ID, setProblemListBox } from './list-state.ts';
import { groupFindings, type ProblemGroup, SEVERITIES } from './problem-groups.ts';

const REFRESH_MS = 200;
const INITIAL_GROUPS = 10;
const INITIAL_EFFECTS = 3;
const PAGE_SIZE = 25;

const titles: Record<Severity, string> = { problem: t`Problems`, progress: t`In progress`, note: t`Notes` };

export default function ProblemList(): JSX.Element {
  const findings = useThrottled(useCluster.subscribe, currentFindings, REFRESH_MS);
  const groups = useMemo(() => groupFindings(findings), [findings]);
  const list = useRef<HTMLElement>(null);
  const worst = groups.filter(({ severity }) => severity === groups[0]!.severity).slice(0, INITIAL_GROUPS);
  const position = usePanelPosition(
    list,
    worst.map(({ root }) => subjectOf(root)),
  );
  const isPhone = useIsPhone();
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new position moves the box.
  useLayoutEffect(() => {
    const stage = document.getElementById('stage');
    setProblemListBox(stage && list.current && measureIn(stage)(list.current));
    return () => setProblemListBox(null);
  }, [position]);
  useEffect(() => {
    // The list takes the focus, a frame later because a closing menu moves the focus itself.
    const frame = requestAnimationFrame(() => setTimeout(() => list.current?.focus()));
    return () => cancelAnimationFrame(frame);
  }, []);
  return (
    <section
      ref={list}
      id={PROBLEM_LIST_ID}
      aria-label={t`Problem list`}
      tabIndex={-1}
      onKeyDown={closeOnEscape}
      data-floating-panel
      style={
        isPhone
          ? undefined
          : { ...position, maxHeight: `max(160px, 100% - var(--covered, 0px) - ${position.top + 4}px)` }
      }
      className={`absolute top-0 z-20 flex flex-col overflow-hidden outline-none in-data-reading:hidden phone:inset-x-3 phone:max-h-[max(60%,min(240px,100%-4px))] desktop:w-90 desktop:max-w-[max(264px,45%)] ${floatingCard}`}
    >
      <CloseButton
        size="small"
        aria-label={t`Close the problem list`}
        shortcut="Escape"
        onClick={closeProblemList}
        className="absolute top-0.5 right-3 z-2 phone:top-0 phone:right-0"
      />
      <div className="min-h-0 scroll-pt-12 overflow-y-auto overscroll-contain">
        {groups.length === 0 && <p className="p-3 pr-11 text-body text-t2">{t`No problems were found.`}</p>}
        {SEVERITIES.map((severity) => (
          <Section
            key={severity}
            title={titles[severity]}
            groups={groups.filter((group) => group.severity === severity)}
            findings={findings}
          />
        ))}
      </div>
    </section>
  );
}

function closeOnEscape(event: KeyboardEvent): void {
  if (event.key !== 'Escape') return;
  // The same key would also close the inspector.
  event.preventDefault();
  closeProblemList();
}

interface SectionProps {
  title: string;
  groups: readonly ProblemGroup[];
  findings: readonly Finding[];
}

function Section({ title, groups, findings }: SectionProps): JSX.Element | null {
  if (groups.length === 0) return null;
  return (
    <div>
      <h2 className="sticky top-0 z-1 flex h-7 items-center bg-card px-3 text-small font-[650] text-t2 phone:h-11">
        {title}
      </h2>
      <PagedList
        name={title}
        items={groups}
        initialCount={INITIAL_GROUPS}
        className="divide-y divide-line *:px-3 *:py-2"
      >
        {({ root, effects }) => (
          <li key={root.id} tabIndex={-1} className="-outline-offset-2">
            <FindingEntry finding={root} findings={findings} hasWhy />
            {effects.length > 0 && <Effects effects={effects} findings={findings} />}
          </li>
        )}
      </PagedList>
    </div>
  );
}

function Effects({ effects, findings }: Record<'effects' | 'findings', readonly Finding[]>): JSX.Element {
  return (
    <div className="mt-2 border-l-2 border-line pl-2.5">
      <p aria-hidden="true" className="text-small text-t3">{t`As a result`}</p>
      <PagedList name={t`As a result`} items={effects} initialCount={INITIAL_EFFECTS} className="space-y-2">
        {(effect) => (
          <li key={effect.id} tabIndex={-1}>
            <FindingEntry finding={effect} findings={findings} hasWhy />
          </li>
        )}
      </PagedList>
    </div>
  );
}

interface PagedListProps<Item> {
  name: string;
  items: readonly Item[];
  /** How many items are shown until the user asks for more. */
  initialCount: number;
  className: string;
  /** Renders an item as an `li` that can take the focus. */
  children(item: Item): ReactNode;
}

function PagedList<Item>({ name, items, initialCount, className, children }: PagedListProps<Item>): JSX.Element {
  const [{ from, to }, setPage] = useState({ from: 0, to: initialCount });
  const list = useRef<HTMLUListElement>(null);
  useEffect(() => {
    // The button has moved below the new items, or is gone, so the keyboard continues at the first of them.
    if (from > 0) (list.current?.children[from] as HTMLElement | undefined)?.focus();
  }, [from]);
  const hidden = items.length - to;
  return (
    <ul ref={list} aria-label={name} className={className}>
      {items.slice(0, to).map((item) => children(item))}
      {hidden > 0 && (
        <li>
          <Button size="small" onClick={() => setPage({ from: to, to: to + PAGE_SIZE })}>
            {hidden > PAGE_SIZE
              ? t`Show ${PAGE_SIZE} of ${hidden} more`
              : plural(hidden, { one: 'Show # more', other: 'Show # more' })}
          </Button>
        </li>
      )}
    </ul>
  );
}
