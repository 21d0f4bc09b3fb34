/** Offers the `<iframe>` code that embeds the shared cluster in a web page. The embed plays if time is playing now. */
import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import type { JSX } from 'react';
import { fieldClass } from '../../../components/control-classes.ts';
import { useCluster } from '../../../state/cluster-store.ts';

export function EmbedCode({ address }: { address: string }): JSX.Element {
  const isPlaying = useCluster((state) => state.time.playing);
  const parameters = `${new URL(address).search ? '&' : '?'}embed=time${isPlaying ? '&play' : ''}`;
  const source = address.replace('#', `${parameters}#`).replaceAll('&', '&amp;');
  const code = `<iframe src="${source}" title="A Docker Swarm" width="960" height="600" style="border:0" allow="fullscreen"></iframe>`;
  return (
    <details className="mt-2">
      <summary className="cursor-pointer py-0.5 text-t2">{t`Embed in a slide or web page`}</summary>
      <textarea
        readOnly
        aria-label={t`Embed code`}
        value={code}
        rows={3}
        onFocus={(event) => event.target.select()}
        className={`${fieldClass} mt-2 w-full py-2 font-mono text-small break-all`}
      />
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
