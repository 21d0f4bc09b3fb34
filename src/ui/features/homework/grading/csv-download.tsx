/** Downloads the roster for a spreadsheet, with the delimiter that the teacher's spreadsheet expects. */

import { t } from '@lingui/core/macro';
import { type JSX, useState } from 'react';
import { i18n } from '#i18n';
import type { MarkingScheme, Roster } from '../../../../course/grading/roster.ts';
import { rosterCsv } from '../../../../course/grading/roster-table.ts';
import { slugOf } from '../../../../lib/slug.ts';
import { Button } from '../../../components/button.tsx';
import { downloadText } from '../../../components/download.ts';
import { Select } from '../../../components/fields.tsx';
import { readSetting, writeSetting } from '../../../state/settings.ts';

const DELIMITER_SETTING = 'swarmscope.csv-delimiter';

export function CsvDownload(props: { scheme: MarkingScheme; roster: Roster; isGrading: boolean }): JSX.Element {
  const { scheme, roster, isGrading } = props;
  const [delimiter, setDelimiter] = useState(
    () => readSetting(DELIMITER_SETTING) ?? (i18n.locale === 'de' ? ';' : ','),
  );
  const chooseDelimiter = (chosen: string): void => {
    setDelimiter(chosen);
    writeSetting(DELIMITER_SETTING, chosen);
  };
  const isEmpty = roster.rows.length + roster.rejected.length === 0;
  const download = (): void =>
    downloadText(`${slugOf(scheme.title)}.csv`, rosterCsv(scheme, roster, delimiter === ';' ? ';' : ','), 'text/csv');
  return (
    <div className="flex flex-wrap gap-2">
      <Select aria-label={t`Format of the CSV file`} value={delimiter} onChange={chooseDelimiter}>
        <option value=",">{t`Commas`}</option>
        <option value=";">{t`Semicolons, decimal comma`}</option>
      </Select>
      <Button variant="primary" disabled={isGrading || isEmpty} onClick={download}>{t`Download CSV`}</Button>
    </div>
  );
}
