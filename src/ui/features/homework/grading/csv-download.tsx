/** Downloads the roster for a spreadsheet, with the delimiter that the teacher's spreadsheet expects. */

import { t } from '@lingui/core/macro';
import { type JSX, useState } from 'react';
import { i18n } from '#i18n';
import { slugOf } from '../../../../course/grading/assignment-file.ts';
import type { MarkingScheme, Roster } from '../../../../course/grading/roster.ts';
import { rosterCsv } from '../../../../course/grading/roster-table.ts';
import { Button } from '../../../components/button.tsx';
import { lineField } from '../../../components/control-classes.ts';
import { downloadText } from '../../../components/download.ts';
import { readSetting, writeSetting } from '../../../state/settings.ts';

const DELIMITER_SETTING = 'swarmscope.csv-delimiter';

export function CsvDownload(props: { scheme: MarkingScheme; roster: Roster; isGrading: boolean }): JSX.Element {
  const { scheme, roster, isGrading } = props;
  const [delimiter, setDelimiter] = useState(
    () => readSetting(DELIMITER_SETTING) ?? (i18n.locale === 'de' ? ';' : ','),
  );
  const download = (): void =>
    downloadText(`${slugOf(scheme.title)}.csv`, rosterCsv(scheme, roster, delimiter === ';' ? ';' : ','), 'text/csv');
  return (
    <div className="flex flex-wrap gap-2">
      <select
        aria-label={t`Format of the CSV file`}
        value={delimiter}
        onChange={({ target }) => {
          setDelimiter(target.value);
          writeSetting(DELIMITER_SETTING, target.value);
        }}
        className={lineField}
      >
        <option value=",">{t`Commas`}</option>
        <option value=";">{t`Semicolons, decimal comma`}</option>
      </select>
      <Button
        variant="primary"
        disabled={isGrading || roster.rows.length + roster.rejected.length === 0}
        onClick={download}
      >
        {t`Download CSV`}
      </Button>
    </div>
  );
}
