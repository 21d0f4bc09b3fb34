/** Lists the files, variables and secrets that a shared link contains, with the switch that masks them. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { KeptValues, SharedItem } from '../../../protocol/import.ts';
import { Checkbox } from '../../components/fields.tsx';
import { NameList, type NameRow } from '../../components/name-list.tsx';
import { accentNote, well } from '../../components/surfaces.ts';

interface Props {
  contents: readonly SharedItem[];
  /** The names of the values whose placeholders change what happens. */
  needed: readonly string[] | undefined;
  kept: KeptValues;
  onChange(kept: KeptValues): void;
}

export function SharedContents({ contents, needed, kept, onChange }: Props): JSX.Element {
  const hasPlaceholders = kept !== true;
  const names = needed?.join(', ');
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
    [t`Settings, unchanged`, namesWith('kept', 'setting')],
    [t`Settings, partly replaced`, namesWith('partly-replaced', 'setting')],
  ];
  const excluded: NameRow[] = [
    [t`Files, replaced`, namesWith('replaced', 'file')],
    [t`Variables, replaced`, namesWith('replaced', 'variable')],
    [t`Secrets, replaced`, namesWith('replaced', 'secret')],
    [t`Settings, replaced`, namesWith('replaced', 'setting')],
    [t`Left out`, namesWith('left-out')],
  ];
  return (
    <div className={`${well} mb-3 p-3`}>
      <Checkbox
        className="gap-2 font-[650] phone:min-h-11"
        checked={hasPlaceholders}
        onChange={(isOn) => onChange(!isOn)}
        isNeutral
      >
        {t`Replace private values with placeholders`}
      </Checkbox>
      <p aria-live="polite" className={`mb-2 text-small ${hasPlaceholders ? 'text-t2' : 'font-semibold text-danger'}`}>
        {hasPlaceholders
          ? t`Plain words and numbers stay, unless they are set as a password.`
          : t`Anyone who gets the link, the file or an export can read your passwords and keys.`}
      </p>
      {names && hasPlaceholders && (
        <div className={`${accentNote} mb-2 text-small`}>
          <p>{t`The cluster behaves differently with placeholders for: ${names}`}</p>
          <Checkbox
            className="gap-2 font-[650] phone:min-h-11"
            checked={kept === 'needed'}
            onChange={(isOn) => onChange(isOn && 'needed')}
            isNeutral
          >
            {t`Put these values in the link and the file`}
          </Checkbox>
        </div>
      )}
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
