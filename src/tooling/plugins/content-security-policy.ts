/** Adds the content security policy: the page runs only its own scripts, never code from a link, a lesson or pasted text. */
import { createHash } from 'node:crypto';
import type { Plugin } from 'vite';

export const hashOf = (text: string): string => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

/** The policy allows the inline scripts that `html` has now, by their hashes. */
export function withPolicy(html: string): string {
  const inline = [...html.matchAll(/<script(?![^>]*\ssrc=)[^>]*>([\s\S]*?)<\/script>/g)].map((match) =>
    hashOf(match[1]!),
  );
  const rules = [
    // Prefetching has no rule of its own.
    "default-src 'self'",
    "object-src 'none'",
    "media-src 'none'",
    // jq is WebAssembly, and the single file's worker inherits this policy.
    `script-src 'self' 'wasm-unsafe-eval' ${inline.join(' ')}`,
    // xterm and CodeMirror inject their own styles.
    "style-src 'self' 'unsafe-inline'",
    // A lesson can show images from any site.
    "img-src 'self' data: blob: https:",
    "font-src 'self' data:",
    // A stack can be imported from any address.
    "connect-src 'self' https: http:",
    "worker-src 'self' blob:",
    "frame-src 'self'",
    "manifest-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
  return html.replace(
    '<meta charset="utf-8" />',
    `<meta charset="utf-8" />\n    <meta http-equiv="Content-Security-Policy" content="${rules}" />`,
  );
}

export const contentSecurityPolicy: Plugin = {
  name: 'content-security-policy',
  apply: 'build',
  enforce: 'post',
  transformIndexHtml: { order: 'post', handler: withPolicy },
};
