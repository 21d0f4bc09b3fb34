/** Lists a load balancer's backends in round-robin order, each in the colours of its service. */
import { plural, t } from '@lingui/core/macro';
import { Hourglass, Minus, Plus, X } from 'lucide-react';
import type { JSX, PropsWithChildren } from 'react';
import { useCluster } from '../../../state/cluster-store.ts';
import { type Backend, isListed } from '../../shared/backends/backends.ts';
import type { BalancedRequest } from '../../shared/backends/balanced-requests.ts';
import { useServiceHue } from '../../shared/backends/service-hue.ts';
import type { TaskLook } from '../../shared/task-condition.ts';
import { useShortNames } from '../../shared/task-names.ts';
import { useTaskStyle } from '../task-style.ts';
import './backends.css';

/** Up to this many connections are drawn as dots; more are shown as a number. */
const MAX_DOTS = 4;

/** A backend is painted like the tile of a task in this state. */
const LOOKS: Record<Backend['state'], TaskLook> = {
  serving: 'running',
  stopping: 'stopping',
  dead: 'failed',
  waiting: 'starting',
  removed: 'ended',
};

/**
 * Returns the rows that fit, in order. It prefers the latest pick, the next one, those that are not serving, those with
 * the user's requests, and those with gossip news. Removed backends are dropped first.
 */
export function rowsThatFit(
  rows: readonly Backend[],
  space: number,
  sizeOf: (row: Backend) => number = () => 1,
): Backend[] {
  const rank = ({ state, isLast, isNext, gossip, calls }: Backend): number =>
    state === 'removed'
      ? Number.MAX_SAFE_INTEGER
      : [isLast, isNext, state !== 'serving', calls, gossip, true].findIndex(Boolean);
  let left = space;
  const kept = new Set(
    rows
      .toSorted((a, b) => rank(a) - rank(b))
      .filter((row) => {
        const size = sizeOf(row);
        if (size > left) return false;
        left -= size;
        return true;
      }),
  );
  return rows.filter((row) => kept.has(row));
}

interface Props {
  rows: readonly Backend[];
  /** The service's id. */
  service: string | undefined;
  /** A column has room for addresses, and a chip only for its label. */
  form: 'strip' | 'column' | 'chips';
  /** The number of rows, including those that were left out. */
  total?: number;
  labelOf?: (row: Backend) => string;
}

export function BackendList({ rows, service, form, total = rows.length, labelOf }: Props): JSX.Element {
  const shorten = useShortNames();
  const hueIndex = useServiceHue(service);
  const asDots = rows.every(({ sent = 0 }) => sent <= MAX_DOTS);
  const count = total - rows.length;
  return (
    <ol
      aria-label={rows.every(isListed) ? t`Backends in round-robin order` : t`Tasks that are not in the list`}
      data-form={form}
      className="backends"
    >
      {rows.map((row) => (
        <BackendItem key={row.task} row={row} hueIndex={hueIndex}>
          <span>
            <b>{labelOf?.(row) ?? shorten(row.name)}</b>
            {form !== 'chips' && <RequestBadges calls={row.calls ?? []} />}
          </span>
          {form !== 'chips' && (
            <span>
              <ConnectionTally {...row} asDots={asDots} />
              {row.sent !== undefined && row.state === 'dead' && <span aria-hidden="true">·</span>}
              <BackendNote {...row} />
            </span>
          )}
          {form === 'column' && <span className="ml-auto font-mono">{row.address}</span>}
        </BackendItem>
      ))}
      {count > 0 && <li className="text-t2">{form === 'column' ? t`+${count} more` : `+${count}`}</li>}
    </ol>
  );
}

function BackendItem({ row, hueIndex, children }: PropsWithChildren<{ row: Backend; hueIndex: number }>): JSX.Element {
  const { task, name, state, address, note, isNext, isLast, sent, failed = 0 } = row;
  const facts = [sent !== undefined && tallyText(sent, failed), note, isNext && t`gets the next connection`];
  const { setHover } = useCluster.getState();
  return (
    <li
      data-task={task}
      data-state={state}
      data-next={isNext || undefined}
      aria-current={isLast || undefined}
      aria-label={[name, ...facts].filter(Boolean).join(', ')}
      data-hint={[name, address, ...facts].filter(Boolean).join(' · ')}
      style={useTaskStyle({ look: LOOKS[state], hueIndex }, 'square')}
      onPointerOver={(event) => {
        // Keep the event from the diagram's own handler, which would clear the hover again.
        event.stopPropagation();
        setHover(`task:${task}`);
      }}
      onPointerLeave={() => setHover(null)}
    >
      {children}
    </li>
  );
}

function BackendNote({ state, note, gossip }: Backend): JSX.Element {
  if (!gossip || state === 'dead')
    return (
      <>
        {state === 'waiting' && <Hourglass aria-hidden="true" />}
        {note}
      </>
    );
  const Sign = state === 'serving' ? Plus : Minus;
  return (
    <span data-drawing="gossip" data-from={gossip.from}>
      <Sign role="img" aria-label={note ?? t`added`} strokeWidth={4} />
      {gossip.text}
    </span>
  );
}

const tallyText = (sent: number, failed: number): string =>
  plural(sent, { one: `# connection, ${failed} failed`, other: `# connections, ${failed} failed` });

function ConnectionTally({ sent, failed = 0, asDots }: Backend & { asDots: boolean }): JSX.Element | null {
  if (sent === undefined) return null;
  const unfailed = sent - failed;
  return (
    <span role="img" aria-label={tallyText(sent, failed)}>
      {(unfailed > 0 || sent === 0) && (
        <i className="backend-dots" style={{ width: 9 * (asDots ? Math.max(1, unfailed) : 1) }} />
      )}
      {((unfailed > 0 && !asDots) || sent === 0) && unfailed}
      {failed > 0 && (
        <span className="backend-mark" data-failed>
          <X aria-hidden="true" strokeWidth={4} />
          {failed}
        </span>
      )}
    </span>
  );
}

/** Estimates the pixels that the badges take. A second digit and a failure's cross each add some. */
export const requestBadgesWidth = (calls: readonly BalancedRequest[]): number =>
  calls.reduce((sum, { number, hasFailed }) => sum + (number > 9 ? 33 : 25) + (hasFailed ? 11 : 0), 0);

/** Shows a numbered badge for each request of the user that went to one task. */
export function RequestBadges({ calls }: { calls: readonly BalancedRequest[] }): JSX.Element[] {
  return calls.map(({ flow, number, hasFailed }) => {
    const label = hasFailed ? t`Your request ${number} failed` : t`Your request ${number}`;
    return (
      <span
        key={flow}
        role="img"
        aria-label={label}
        title={label}
        data-failed={hasFailed || undefined}
        className="backend-mark"
      >
        #{number}
        {hasFailed && <X aria-hidden="true" strokeWidth={4} />}
      </span>
    );
  });
}
