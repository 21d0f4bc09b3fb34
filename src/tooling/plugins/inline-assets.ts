/** Makes the single file: inlines scripts and styles into the HTML, and appends the licences. */
import type { Plugin } from 'vite';
import { inlineSafe } from '../site/page-loading.mjs';
import { withPolicy } from './content-security-policy.ts';

export const inlineAssets = (notices: () => string): Plugin => ({
  name: 'inline-assets',
  enforce: 'post',
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const page = bundle['index.html'];
      if (page?.type !== 'asset') throw new Error('there is no page');
      let html = String(page.source);
      for (const [name, file] of Object.entries(bundle)) {
        if (file === page) continue;
        const isScript = file.type === 'chunk';
        const text = isScript ? file.code : String(file.source);
        const inside = isScript ? `<script type="module">${inlineSafe(text)}</script>` : `<style>${text}</style>`;
        const tag = new RegExp(`<(script|link)[^>]*(src|href)="\\./${name.replaceAll('.', '\\.')}"[^>]*>(</script>)?`);
        if (tag.test(html)) html = html.replace(tag, () => (isScript ? '' : inside));
        if (isScript) html = html.replace('</body>', () => `${inside}</body>`);
        delete bundle[name];
      }
      html = html.replace(/ *<link rel="(icon|manifest)"[^>]*>\n/g, '');
      page.source = withPolicy(html.replace(/ *<meta http-equiv="Content-Security-Policy"[^>]*>\n/, ''));
      page.source += `<!--\n${notices().replaceAll('-->', '-- >')}-->\n`;
      page.fileName = 'swarmscope.html';
    },
  },
});
