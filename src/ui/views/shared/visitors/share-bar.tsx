/** A bar that is divided into named shares, such as votes or versions. */
import type { JSX } from 'react';
import type { SeenAnswer, VisitedApplication } from '../../../../protocol/visitors.ts';

type Parts = NonNullable<SeenAnswer['bar']>;

const FILLS = ['bg-accent', 'bg-t2', 'bg-inverse'];

/** Returns each version's share of the answers, or null unless several versions answer. */
export const versionShares = ({ versions }: VisitedApplication): Parts | null =>
  versions.length > 1 ? versions.map(({ name, share }) => ({ label: name, value: share })) : null;

/** A thin bar has no labels. Otherwise, even a small share is as wide as its label. */
export function ShareBar({ parts, isThin = false }: { parts: Parts; isThin?: boolean }): JSX.Element {
  const sumBefore = (index: number): number => parts.slice(0, index).reduce((sum, { value }) => sum + value, 0);
  // Rounding the borders makes the shares add up to 100.
  const border = (index: number): number => Math.round((100 * sumBefore(index)) / sumBefore(parts.length));
  return (
    <span
      data-shares
      className={`flex flex-none gap-px overflow-hidden rounded-tag bg-raise text-small font-semibold tracking-tight text-on-inverse ${isThin ? 'h-1' : 'h-4.5'}`}
    >
      {parts.map(({ label, value }, index) => {
        const percent = border(index + 1) - border(index);
        return (
          value > 0 && (
            <span
              // biome-ignore lint/suspicious/noArrayIndexKey: a page may repeat a label.
              key={index}
              className={`flex min-w-min basis-0 flex-wrap justify-center gap-x-[3px] px-px leading-4.5 ${FILLS[index % FILLS.length]}`}
              style={{ flexGrow: percent }}
            >
              {!isThin && (
                <>
                  <span className="max-w-16 truncate">{label}</span> <span>{`${percent}%`}</span>
                </>
              )}
            </span>
          )
        );
      })}
    </span>
  );
}
