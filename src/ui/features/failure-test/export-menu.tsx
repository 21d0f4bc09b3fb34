/** The menu that downloads the failure test's report, in the formats of `swarmscope check`. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { FailureReport } from '../../../protocol/failure-test.ts';
import { formatReport } from '../../../stacks/report/report-formats.ts';
import { reportingErrors } from '../../actions/failure-test.ts';
import { masked } from '../../actions/masked.ts';
import { downloadText } from '../../components/download.ts';
import { Menu, type MenuItem } from '../../components/menu.tsx';

export function ExportMenu({ report }: { report: FailureReport }): JSX.Element {
  return (
    <Menu size="small" placement="bottom end" sections={[{ items: formatsOf(report) }]}>
      {t`Export`}
    </Menu>
  );
}

function formatsOf(report: FailureReport): MenuItem[] {
  const name = report.name.replace(/[^\p{L}\p{N}._]+/gu, '-');
  const item = (label: string, format: Parameters<typeof formatReport>[1], ending: string, type: string): MenuItem => ({
    label,
    onAction: () =>
      void reportingErrors(async () =>
        downloadText(
          `${name}-failure-test.${ending}`,
          formatReport(await masked(report, 'report'), format, true),
          type,
        ),
      ),
  });
  return [
    item(t`Text`, 'text', 'txt', 'text/plain'),
    item('JSON', 'json', 'json', 'application/json'),
    item('JUnit XML', 'junit', 'xml', 'application/xml'),
  ];
}
