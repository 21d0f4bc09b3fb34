/** A button that opens the filter for nodes and services. While a filter is set, it shows its text and can clear it. */

import { t } from '@lingui/core/macro';
import { ListFilter } from 'lucide-react';
import type { JSX } from 'react';
import { CloseButton } from '../../../components/button.tsx';
import { Popover } from '../../../components/popover.tsx';
import { useIsPhone } from '../../../state/breakpoints.ts';
import { useFilter } from '../../../state/filter.ts';
import { FilterForm } from './filter-form.tsx';

export function FilterControl({ hasLabel = true }: { hasLabel?: boolean }): JSX.Element {
  const text = useFilter((state) => state.text.trim());
  const isPhone = useIsPhone();
  return (
    <div data-control="filter" className={`flex min-w-0 items-center rounded-control ${text ? 'bg-accent-soft' : ''}`}>
      <Popover
        data-fact={text ? true : undefined}
        variant="quiet"
        size="small"
        icon={ListFilter}
        placement={isPhone ? 'bottom' : 'right top'}
        aria-label={text ? t`Filter: ${text}` : hasLabel ? undefined : t`Filter`}
        title={t`Filter nodes and services`}
        content={(close) => <FilterForm onDone={close} />}
      >
        {text || hasLabel ? (
          <span className={`max-w-14 truncate ${text ? 'font-semibold text-t1' : ''}`}>{text || t`Filter`}</span>
        ) : undefined}
      </Popover>
      {text && (
        <CloseButton size="small" aria-label={t`Clear the filter`} onClick={() => useFilter.getState().setText('')} />
      )}
    </div>
  );
}
