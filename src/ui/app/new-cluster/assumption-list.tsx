/** Lists the assumptions of an import (values supplied for what the stack's files lack), each with a field to edit. */
import { t } from '@lingui/core/macro';
import { type JSX, type ReactNode, useId, useState } from 'react';
import type { Assumption, AssumptionKind } from '../../../protocol/import.ts';
import { describeAssumption } from '../../../stacks/report/assumption-words.ts';
import { fieldClass } from '../../components/control-classes.ts';

/** The user's values by assumption id. */
export type Choices = Readonly<Record<string, string>>;

/** A longer list starts with its groups closed, and has a filter. */
export const SHORT_LIST_LENGTH = 8;
const MAX_NAMED_SERVICES = 4;

const groupNames: Readonly<Record<AssumptionKind, string>> = {
  override: t`Overridden settings`,
  variable: t`Variables`,
  file: t`Missing files`,
  external: t`External networks, volumes, secrets and configs`,
  bind: t`Bind mounts`,
  label: t`Node labels`,
  hostname: t`Host names`,
  driver: t`Volume drivers`,
  hardware: t`Hardware`,
};

const storageNames: Readonly<Record<string, string>> = {
  separate: t`Separate on each node`,
  shared: t`Shared by all nodes`,
  missing: t`Missing`,
};

export function AssumptionList(props: {
  assumptions: readonly Assumption[];
  /** Holds only the values that differ from the assumed ones. */
  choices: Choices;
  onChange: (choices: Choices) => void;
}): JSX.Element {
  const { assumptions, choices, onChange } = props;
  const [filter, setFilter] = useState('');
  const wanted = filter.trim().toLowerCase();
  const isLong = assumptions.length > SHORT_LIST_LENGTH;
  const shown = assumptions.filter(
    ({ name, value, services }) => !isLong || [name, value, ...services].join('\n').toLowerCase().includes(wanted),
  );
  const change = ({ id, value }: Assumption, typed: string): void => {
    const { [id]: _, ...others } = choices;
    onChange(typed === value ? others : { ...others, [id]: typed });
  };
  return (
    <>
      {isLong && (
        <input
          type="search"
          aria-label={t`Filter the assumptions`}
          placeholder={t`Filter by name, value or service`}
          value={filter}
          onChange={(event) => setFilter(event.target.value)}
          onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}
          className={`${fieldClass} mb-2 h-8 w-full phone:h-11`}
        />
      )}
      {Object.entries(groupNames).map(([kind, name]) => {
        const members = shown.filter((assumption) => assumption.kind === kind);
        const changed = members.filter(({ id }) => id in choices).length;
        return (
          members.length > 0 && (
            <Group
              key={kind}
              name={name}
              count={members.length}
              hint={changed > 0 ? t`${changed} changed` : members.map((member) => member.name).join(', ')}
              isOpen={!isLong || wanted !== ''}
            >
              {members.map((member) => (
                <Row key={member.id} assumption={member} choice={choices[member.id]} onChange={change} />
              ))}
            </Group>
          )
        );
      })}
      {isLong && shown.length === 0 && <p className="py-2 text-t2">{t`No assumption matches.`}</p>}
    </>
  );
}

/** A collapsible group. `hint` previews the content while it is closed. */
export function Group(props: {
  name: string;
  count: number;
  hint: string;
  isOpen: boolean;
  children: ReactNode;
}): JSX.Element {
  const { name, count, hint, isOpen, children } = props;
  return (
    <details open={isOpen} className="group border-t border-line">
      <summary className="cursor-pointer truncate py-1.5 text-t2 phone:py-3">
        <span className="font-[650] text-t1">{`${name} (${count})`}</span>
        <span aria-hidden="true" className="ml-3 text-small group-open:hidden">
          {hint}
        </span>
      </summary>
      <ul aria-label={name} className="pb-1.5 desktop:pl-4">
        {children}
      </ul>
    </details>
  );
}

function Row(props: {
  assumption: Assumption;
  choice: string | undefined;
  onChange: (assumption: Assumption, value: string) => void;
}): JSX.Element {
  const { assumption, choice, onChange } = props;
  const { kind, name, options, services } = assumption;
  const id = useId();
  const field = {
    'aria-label': name,
    'aria-describedby': id,
    value: choice ?? assumption.value,
    onChange: (event: { target: { value: string } }) => onChange(assumption, event.target.value),
    spellCheck: false,
    autoCapitalize: 'off',
  };
  const fieldClasses = `${fieldClass} w-full scroll-mb-28 text-small ${choice === undefined ? '' : 'border-accent! ring-1 ring-accent'}`;
  const isAboutStorage = kind === 'driver' || options?.includes('shared');
  const first = services.slice(0, MAX_NAMED_SERVICES).join(', ');
  const more = services.length - MAX_NAMED_SERVICES;
  return (
    <li className="grid items-start gap-x-4 gap-y-1 py-1 desktop:grid-cols-[minmax(0,1fr)_300px]">
      <p id={id} className="min-w-0 text-small wrap-anywhere">
        {describeAssumption(assumption)}
        {services.length > 0 && (
          <span title={services.join(', ')} className="block text-small text-t2">
            {more > 0 ? t`Needed by ${first} and ${more} more` : t`Needed by ${first}`}
          </span>
        )}
      </p>
      {options ? (
        options.length > 0 && (
          <select {...field} className={`${fieldClasses} h-8 phone:h-11`}>
            {options.map((option) => (
              <option key={option} value={option}>
                {(isAboutStorage && storageNames[option]) || option || t`None`}
              </option>
            ))}
          </select>
        )
      ) : kind === 'file' || kind === 'external' ? (
        <textarea {...field} rows={3} wrap="off" className={`${fieldClasses} py-1 font-mono`} />
      ) : (
        <input {...field} className={`${fieldClasses} h-8 font-mono phone:h-11`} />
      )}
    </li>
  );
}
