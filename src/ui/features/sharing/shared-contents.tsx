/** Lists the cluster's private values, and lets the user choose which of them leave. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { SharedItem } from '../../../protocol/import.ts';
import { Checkbox } from '../../components/fields.tsx';
import { well } from '../../components/surfaces.ts';
import { ValueChoice } from '../../components/value-list.tsx';
import { setIncluded, useSharing } from '../../state/sharing-choice.ts';

interface Props {
  contents: readonly SharedItem[];
  sharesAll: boolean;
  onChange(sharesAll: boolean): void;
}

export function SharedContents({ contents, sharesAll, onChange }: Props): JSX.Element {
  const { included } = useSharing();
  return (
    <div className={`${well} mb-3 p-3`}>
      <Checkbox
        className="gap-2 font-[650] phone:min-h-11"
        checked={!sharesAll}
        onChange={(isOn) => onChange(!isOn)}
        isNeutral
      >
        {t`Replace private values with placeholders`}
      </Checkbox>
      <p aria-live="polite" className={`text-small ${sharesAll ? 'font-semibold text-danger' : 'text-t2'}`}>
        {sharesAll
          ? t`Anyone who gets the link, the file or an export can read your passwords and keys.`
          : t`Your own values and files stay here, unless you tick them.`}
      </p>
      {!sharesAll && <ValueChoice items={contents} included={included} onChange={setIncluded} />}
    </div>
  );
}
