/** Offers the `<iframe>` code that embeds the shared cluster in a web page. The embed plays if time is playing now. */
import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import type { JSX } from 'react';
import { EmbedLine } from '../../../components/embed-line.tsx';
import { useCluster } from '../../../state/cluster-store.ts';

export function EmbedCode({ address }: { address: string }): JSX.Element {
  const isPlaying = useCluster((state) => state.time.playing);
  const parameters = `${new URL(address).search ? '&' : '?'}embed=time${isPlaying ? '&play' : ''}`;
  const source = address.replace('#', `${parameters}#`);
  return (
    <details className="mt-2">
      <summary className="mb-2 cursor-pointer py-0.5 text-t2">{t`Embed in a slide or web page`}</summary>
      <EmbedLine source={source} title="A Docker Swarm" />
      <p className="text-small text-t2">
        <Trans>
          <code translate="no">embed=</code> accepts any of <code translate="no">lenses</code> (the view tabs),{' '}
          <code translate="no">time</code>, <code translate="no">terminal</code> and{' '}
          <code translate="no">inspector</code>, separated by commas, or <code translate="no">stage</code> for the
          picture alone.
        </Trans>
      </p>
    </details>
  );
}
