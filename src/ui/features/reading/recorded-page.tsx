/** A static copy of the web page that a step opens in the Browser tab. It can neither run nor fetch anything. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { RecordedStep } from '../../../course/reading/recorded-lesson.ts';

const PREAMBLE = `<!doctype html>
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<style>
body { margin: 8px 12px; font: 13px/1.4 system-ui, sans-serif }
h1, h2, h3, p, ul, form { margin: 0.3em 0 }
h1 { font-size: 18px } h2, h3 { font-size: 14px }
main, [data-swarm] { display: flex; flex-wrap: wrap; gap: 0 20px } main > p { width: 100% }
ul { padding-left: 16px } th { text-align: left } a, form { pointer-events: none }
</style>
<base target="_blank">`;

export function RecordedPage({ url, html }: NonNullable<RecordedStep['page']>): JSX.Element {
  return (
    <figure className="excerpt">
      <figcaption translate="no">{url}</figcaption>
      <iframe title={`${t`Browser`}: ${url}`} sandbox="" srcDoc={PREAMBLE + html} />
    </figure>
  );
}
