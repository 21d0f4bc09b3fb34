/** The parts that the screen's pages have in common: the question, the answer, and the row of buttons. */
import { t } from '@lingui/core/macro';
import { type JSX, type ReactNode, useEffect, useRef } from 'react';
import { Button } from '../../components/button.tsx';
import { Menu, type MenuSection } from '../../components/menu.tsx';
import { ProgressBar } from '../../components/progress-bar.tsx';
import { closeDialog } from '../../state/dialog.ts';
import { cancelWork } from './use-work.ts';

export const SHEET = 'mt-2.5 flex min-h-48 flex-1 flex-col rounded-area bg-card shadow-card phone:flex-none';

export function Header({ children, back }: { children: ReactNode; back?: { label: string; go(): void } }): JSX.Element {
  return (
    <header className="flex flex-none items-start gap-4 phone:flex-col-reverse phone:gap-0">
      <h2 data-question className="min-w-0 flex-1 text-title leading-10 phone:text-heading phone:leading-12">
        {children}
      </h2>
      <Button
        data-not-pictured
        variant="quiet"
        size="large"
        shortcut="Escape"
        onClick={back?.go ?? closeDialog}
        className="mt-0.5 phone:self-end"
      >
        {back?.label ?? t`Back to the cluster`}
      </Button>
    </header>
  );
}

/** A part of the question that opens a menu. */
export function Word({ children, sections }: { children: string; sections: readonly MenuSection[] }): JSX.Element {
  return (
    <Menu
      variant="inviting"
      size="large"
      sections={sections}
      className="max-w-full align-baseline text-[length:inherit]! phone:px-2"
    >
      <span className="truncate leading-8">{children}</span>
    </Menu>
  );
}

/** The focus begins here, so that a screen reader reads the answer, and a clicker presses no button. */
export function Headline({
  text,
  rest,
  isFailure = false,
}: {
  text: string;
  rest: ReactNode;
  isFailure?: boolean;
}): JSX.Element {
  const ref = useRef<HTMLDivElement>(null);
  // The page that this one replaces may have had the focus.
  useEffect(() => {
    if (document.activeElement === document.body) ref.current?.focus();
  }, []);
  return (
    <div ref={ref} role="status" tabIndex={-1} data-begin-here className="mt-2 min-h-15 flex-none outline-none">
      <p
        className={`text-[27px] leading-8 font-bold tracking-tight phone:text-title ${isFailure ? 'text-danger' : ''}`}
      >
        {text}
      </p>
      <p className="mt-0.5 text-heading text-t2 phone:text-large">{rest}</p>
    </div>
  );
}

export function Footer({ children }: { children: ReactNode }): JSX.Element {
  return <footer className="mt-3 flex min-h-10 flex-none flex-wrap items-center justify-end gap-2">{children}</footer>;
}

export function Progress({ done, total }: { done: number; total: number }): JSX.Element {
  return (
    <>
      <ProgressBar value={done} max={total} aria-label={t`Runs`} className="w-40" />
      <span className="min-w-32 text-prominent text-t2">{t`${done} of ${total} runs`}</span>
      <Button size="large" onClick={cancelWork}>{t`Cancel`}</Button>
    </>
  );
}
