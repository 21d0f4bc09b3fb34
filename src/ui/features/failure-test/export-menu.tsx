/** The menu that downloads the failure test's report, in the formats of `swarmscope check`. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { FailureReport } from '../../../protocol/failure-test.ts';
import { formatReport } from '../../../stacks/report/report-formats.ts';
import { withTestErrorReport } from '../../actions/failure-test.ts';
import { maskPrivateValues } from '../../actions/mask-private-values.ts';
import { downloadText } from '../../components/download.ts';
import { Menu, type MenuItem } from '../../components/menu.tsx';

export function ExportMenu({ report }: { report: FailureReport }): JSX.Element {
  return (
    <Menu size="small" placement="bottom end" sections={[{ items: exportItems(report) }]}>
      {t`Export`}
    </Menu>
  );
}

function exportItems(report: FailureReport): MenuItem[] {
  const name = report.name.replace(/[^\p{L}\p{N}._]+/gu, '-');
  const item = (
    label: string,
    format: Parameters<typeof formatReport>[1],
    extension: string,
    type: string,
  ): MenuItem => ({
    label,
    onAction: () =>
      void withTestErrorReport(async () =>
        downloadText(
          `${name}-failure-test.${extension}`,
          formatReport(await maskPrivateValues(report, 'report'), format, true),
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
