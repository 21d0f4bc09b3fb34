/** Recognises the links in a lab sheet that lead into the cluster, and so open in the simulated Browser tab. */
import { percentDecoded } from '../../lib/percent-decoded.ts';
import type { SheetInline } from './sheet.ts';

export type PageLink = Extract<SheetInline, { kind: 'page' }>;

/**
 * Rewrites the port links of Play with Docker and Killercoda as plain Markdown. For example, `{{TRAFFIC_HOST1_80}}`
 * becomes `http://<node1-ip>:80`, with its brackets percent-encoded.
 */
export function withPortLinks(source: string): string {
  return source
    .replace(/\]\(\/?([^()\s]*)\)((?:\{:[^{}]*\})+)/g, (whole, path: string, attributes: string) => {
      const port = /data-port=["']?(\d+)/.exec(attributes)?.[1];
      return port ? `](http://%3Cnode${/\.term(\d)/.exec(attributes)?.[1] ?? 1}-ip%3E:${port}/${path})` : whole;
    })
    .replace(/\{\{TRAFFIC_HOST(\d)_(\d+)\}\}/g, 'http://%3Cnode$1-ip%3E:$2')
    .replace(/(?<=^|\s)https?:\/\/<[\w -]{1,40}>(?::\d+)?[\w/-]*/g, '`$&`');
}

/** Returns the address for the Browser tab, or null if it is not in the cluster. */
export function pageUrl(written: string): string | null {
  const [, scheme, host = '', rest = ''] = /^(https?:\/\/)?([^/:]{1,80})((?::\d+)?(?:\/\S*)?)$/.exec(written) ?? [];
  if (!host || (!scheme && !rest.startsWith(':'))) return null;
  const name = /^(localhost|127\.0\.0\.1|0\.0\.0\.0)$/.test(host) ? '<node-ip>' : (percentDecoded(host) ?? host);
  const isInCluster = /^(<.*>|\d+(\.\d+){3})$/.test(name) || (scheme && !name.includes('.'));
  return isInCluster && rest !== ':2377' ? `${scheme ?? 'http://'}${name}${rest}` : null;
}
