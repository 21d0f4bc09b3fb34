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
  return <Menu size="small" placement="bottom end" sections={[{ items: exportItems(report) }]}>{t`Export`}</Menu>;
}

function exportItems(report: FailureReport): MenuItem[] {
  const name = report.name.replace(/[^\p{L}\p{N}._]+/gu, '-');
  const save = async (format: Parameters<typeof formatReport>[1], extension: string, type: string): Promise<void> =>
    withTestErrorReport(async () => {
      const text = formatReport(await maskPrivateValues(report, 'report'), format, true);
      downloadText(`${name}-failure-test.${extension}`, text, type);
    });
  return [
    { label: t`Text`, onAction: () => void save('text', 'txt', 'text/plain') },
    { label: 'JSON', onAction: () => void save('json', 'json', 'application/json') },
    { label: 'JUnit XML', onAction: () => void save('junit', 'xml', 'application/xml') },
  ];
}
