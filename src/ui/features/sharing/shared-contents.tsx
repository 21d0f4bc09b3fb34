/** Lists the imported files, variables and secrets that a shared link contains, with the switch that masks them. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { SharedItem } from '../../../protocol/import.ts';
import { Checkbox } from '../../components/fields.tsx';
import { NameList, type NameRow } from '../../components/name-list.tsx';
import { well } from '../../components/surfaces.ts';

interface Props {
  contents: readonly SharedItem[];
  hasPlaceholders: boolean;
  onChange(hasPlaceholders: boolean): void;
}

export function SharedContents({ contents, hasPlaceholders, onChange }: Props): JSX.Element {
  const namesWith = (state: SharedItem['is'], onlyKind?: SharedItem['kind']): string[] =>
    contents
      .filter(({ kind, is }) => kind === (onlyKind ?? kind) && (hasPlaceholders ? is : 'kept') === state)
      .map(({ name }) => name);
  const included: NameRow[] = [
    [t`Files, unchanged`, namesWith('kept', 'file')],
    [t`Files, partly replaced`, namesWith('partly-replaced', 'file')],
    [t`Variables, unchanged`, namesWith('kept', 'variable')],
    [t`Variables, partly replaced`, namesWith('partly-replaced', 'variable')],
    [t`Secrets, unchanged`, namesWith('kept', 'secret')],
    [t`Secrets, partly replaced`, namesWith('partly-replaced', 'secret')],
  ];
  const excluded: NameRow[] = [
    [t`Files, replaced`, namesWith('replaced', 'file')],
    [t`Variables, replaced`, namesWith('replaced', 'variable')],
    [t`Secrets, replaced`, namesWith('replaced', 'secret')],
    [t`Left out`, namesWith('left-out')],
  ];
  return (
    <div className={`${well} mb-3 p-3`}>
      <Checkbox className="gap-2 font-[650] phone:min-h-11" checked={hasPlaceholders} onChange={onChange} isNeutral>
        {t`Replace private values with placeholders`}
      </Checkbox>
      <p aria-live="polite" className={`mb-2 text-small ${hasPlaceholders ? 'text-t2' : 'font-semibold text-danger'}`}>
        {hasPlaceholders
          ? t`Check the text that is in the link: a password in it may have been missed. Images and videos show whatever is on the screen.`
          : t`Anyone who gets the link, the file or an export can read your passwords and keys.`}
      </p>
      <Group name={t`In the link`} rows={included} />
      <Group name={t`Not in the link`} rows={excluded} />
    </div>
  );
}

function Group({ name, rows }: { name: string; rows: readonly NameRow[] }): JSX.Element | null {
  if (rows.every(([, names]) => names.length === 0)) return null;
  return (
    <>
      <h3 className="mt-2 text-small font-[650]">{name}</h3>
      <NameList name={name} rows={rows} />
    </>
  );
}
