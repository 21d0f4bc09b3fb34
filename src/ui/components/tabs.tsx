/** A row of tabs with one stop for the Tab key and arrows between them. */

import type { KeyboardEvent, ReactNode } from 'react';
import { shortcutName } from './shortcut.ts';

export interface Tab<Id extends string> {
  id: Id;
  label: ReactNode;
  shortcut?: string;
}

const SIZES = {
  small: 'h-6 px-2.5 text-small font-medium',
  medium: 'h-7 px-3.5 font-medium max-xl:px-2.5 narrow:px-1.5',
  /** These tabs lie directly on a card. */
  plain:
    'h-7 flex-none! px-2 text-small font-medium -outline-offset-2 aria-selected:bg-raise aria-selected:shadow-none!',
};

/** A stroke makes the label bolder without making it wider, so that no tab moves. */
const ACTIVE = 'bg-card text-t1 [-webkit-text-stroke:0.35px] desktop:shadow-card';

export function TabList<Id extends string>(props: {
  name: string;
  tabs: readonly Tab<Id>[];
  active: Id;
  onChange: (id: Id, isClick: boolean) => void;
  /** Id of the element that the tabs switch. */
  controls: string;
  className?: string;
  size?: keyof typeof SIZES;
}) {
  const { name, tabs, active, onChange, controls, className = '', size = 'small' } = props;
  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>) => {
    const index = tabs.findIndex((tab) => tab.id === active);
    const next = { ArrowRight: index + 1, ArrowLeft: index - 1, Home: 0, End: tabs.length - 1 }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    const wrapped = (next + tabs.length) % tabs.length;
    const tab = tabs[wrapped];
    if (!tab) return;
    onChange(tab.id, false);
    event.currentTarget.querySelectorAll<HTMLElement>('[role=tab]')[wrapped]?.focus();
  };
  return (
    <div
      role="tablist"
      aria-label={name}
      className={`flex ${size === 'plain' ? '' : 'rounded-[10px] bg-raise p-[3px] phone:p-0'} ${className}`}
      onKeyDown={onKeyDown}
    >
      {tabs.map((tab) => (
        <button
          key={tab.id}
          type="button"
          role="tab"
          id={`${controls}-tab-${tab.id}`}
          aria-controls={controls}
          aria-selected={tab.id === active}
          aria-keyshortcuts={shortcutName(tab.shortcut)}
          tabIndex={tab.id === active ? 0 : -1}
          onClick={() => onChange(tab.id, true)}
          className={`flex-auto rounded-[7px] whitespace-nowrap phone:min-h-11 phone:rounded-[13px] phone:border-3 phone:border-transparent phone:bg-clip-padding phone:px-1 ${SIZES[size]} ${tab.id === active ? ACTIVE : 'text-t2 hover:text-t1'}`}
        >
          {tab.label}
        </button>
      ))}
    </div>
  );
}
