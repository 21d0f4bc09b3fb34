/** Builds the page into a static folder that works from any path of any web server. */
import tailwindcss from '@tailwindcss/vite';
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';
import { inLanguage } from './src/content/locales/plugin.ts';
import { englishMacros } from './src/tooling/english-macros.mjs';
import { ariaLocales } from './src/tooling/plugins/aria-locales.ts';
import { binaries, binaryPackages } from './src/tooling/plugins/binaries.mjs';
import { contentSecurityPolicy } from './src/tooling/plugins/content-security-policy.ts';
import { inlineAssets } from './src/tooling/plugins/inline-assets.ts';
import { inlinePassages } from './src/tooling/plugins/inline-passages.ts';
import { inlineWorker } from './src/tooling/plugins/inline-worker.ts';
import { lessonFiles } from './src/tooling/plugins/lesson-files.ts';
import { noticesFile } from './src/tooling/plugins/notices-file.ts';
import { offline } from './src/tooling/plugins/offline.ts';
import { onDemand } from './src/tooling/plugins/on-demand.ts';
import { pageRuntime } from './src/tooling/plugins/page-runtime.ts';
import { translations } from './src/tooling/site/build-page.mjs';
import { activityChunks, chunkOf, initialChunks } from './src/tooling/site/chunks.mjs';
import { createCodeParts } from './src/tooling/site/code-parts.mjs';
import { linkPreview } from './src/tooling/site/link-preview.mjs';
import { createNotices, STYLE_PACKAGES } from './src/tooling/site/notices.mjs';
import { firstSnapshot, pageLoading } from './src/tooling/site/page-loading.mjs';

/** `SWARMSCOPE_LANGUAGE=de`: the page in German, in a folder of its own below the English one. */
const language = translations.find((name) => name === process.env.SWARMSCOPE_LANGUAGE);
const messages = (): Plugin => (language ? inLanguage(language, import.meta.dirname) : englishMacros);
/** The plugins that every bundle of the sources needs. */
const sourcePlugins = (): Plugin[] => [messages(), ...binaries];

/** Makes one chunk each of the engine and the shell. A worker cannot preload, so it would find their parts only one after the other. */
const workerChunks = [
  chunkOf('engine', 'src/worker/worker-session.ts'),
  // The hosts' shell and the images' programs both need this, but neither should wait for the other.
  chunkOf('shell-parser', 'src/lib/shell/syntax.ts'),
  chunkOf('commands', 'src/worker/commands.ts'),
];

/** `npm run build:single`: everything in one page, which also works from a disk. */
const isSingle = process.env.SWARMSCOPE_SINGLE === '1';

const notices = createNotices([...STYLE_PACKAGES, ...(await binaryPackages())]);
const workerPlugins = (): Plugin[] => [...sourcePlugins(), notices.collect];

const single = {
  define: { 'import.meta.env.SWARMSCOPE_SINGLE': 'true' },
  plugins: [
    ...sourcePlugins(),
    firstSnapshot(sourcePlugins),
    ariaLocales,
    inlineWorker,
    pageRuntime([]),
    inlinePassages(language ?? 'en'),
    react(),
    tailwindcss(),
    notices.collect,
    inlineAssets(notices.text),
  ],
  worker: { format: 'iife' as const, plugins: workerPlugins, rolldownOptions: { output: { codeSplitting: false } } },
  build: {
    outDir: 'dist-single',
    copyPublicDir: false,
    target: 'es2024',
    assetsInlineLimit: Number.MAX_SAFE_INTEGER,
    cssCodeSplit: false,
    modulePreload: false as const,
    rolldownOptions: { output: { codeSplitting: false } },
  },
};

/** A single character beyond Latin-1 makes the browser keep a whole script at two bytes per character. */
const minify = { compress: true, mangle: true, codegen: { removeWhitespace: true, asciiOnly: true } };

const codeParts = createCodeParts();

const folder = {
  plugins: [
    ...sourcePlugins(),
    firstSnapshot(sourcePlugins),
    lessonFiles(language ?? 'en', messages),
    pageRuntime([notices.collect]),
    ariaLocales,
    react(),
    tailwindcss(),
    pageLoading(sourcePlugins, minify, codeParts.of),
    linkPreview(process.env.SWARMSCOPE_SITE),
    notices.collect,
    noticesFile(notices.text),
    contentSecurityPolicy,
    offline,
  ],
  worker: {
    format: 'es' as const,
    plugins: () => [...workerPlugins(), onDemand(workerPlugins, minify), codeParts.collect],
    rolldownOptions: { output: { minify, codeSplitting: { groups: workerChunks } } },
  },
  build: {
    outDir: language ? `dist/${language}` : 'dist',
    target: 'es2024',
    // Fonts stay files: inlined they would block the first paint.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    rolldownOptions: {
      input: { index: 'index.html', boot: 'src/ui/app/boot.ts' },
      output: { minify, codeSplitting: { groups: [...initialChunks, ...activityChunks] } },
    },
  },
};

export default defineConfig({ base: './', ...(isSingle ? single : folder) });
