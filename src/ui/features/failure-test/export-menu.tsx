/** Saves the report as a file, in the formats of `swarmscope check`. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { exportBlocks } from '../../../content/words/inferred-calls.ts';
import { formatReport } from '../../../content/words/report-formats.ts';
import type { FailureReport } from '../../../protocol/failure-test.ts';
import { downloadText } from '../../components/download.ts';
import { Menu, type MenuItem, type MenuSection } from '../../components/menu.tsx';
import { useCluster } from '../../state/cluster-store.ts';

export function ExportMenu({ report }: { report: FailureReport }): JSX.Element {
  return (
    <Menu size="small" placement="bottom end" sections={() => sectionsOf(report)}>
      {t`Export`}
    </Menu>
  );
}

function sectionsOf(report: FailureReport): MenuSection[] {
  const name = report.name.replace(/[^\p{L}\p{N}._]+/gu, '-');
  const item = (label: string, format: Parameters<typeof formatReport>[1], ending: string, type: string): MenuItem => ({
    label,
    onAction: () => downloadText(`${name}-failure-test.${ending}`, formatReport(report, format), type),
  });
  const reports = [
    item(t`Text`, 'text', 'txt', 'text/plain'),
    item('JSON', 'json', 'json', 'application/json'),
    item('JUnit XML', 'junit', 'xml', 'application/xml'),
  ];
  const { inferredCalls = [], services = [] } = useCluster.getState().snapshot ?? {};
  const blocks: MenuItem = {
    label: t`As x-swarmscope blocks`,
    onAction: () => downloadText(`${name}-calls.yml`, exportBlocks(inferredCalls, services), 'application/yaml'),
  };
  return [
    { title: t`Report`, items: reports },
    ...(inferredCalls.length > 0 ? [{ title: t`Inferred calls`, items: [blocks] }] : []),
  ];
}
