// Journeys: real Chromium on the built page, served as static files. Virtual time is advanced, never slept for.
import { defineConfig } from '@playwright/test';
import { workers } from './src/tooling/testing/workers.mjs';

const port = Number(process.env.SWARMSCOPE_PORT ?? 4173);

export default defineConfig({
  testDir: 'e2e',
  tsconfig: './e2e/tsconfig.json',
  outputDir: 'test-results',
  fullyParallel: true,
  workers,
  // Only catches hangs. On a busy machine, a journey can take five times as long as on a quiet one.
  timeout: 300_000,
  snapshotPathTemplate: '{testDir}/screenshots/{arg}{ext}',
  expect: {
    timeout: 20_000,
    // Playwright's default threshold takes pale lines and fills for the background.
    toHaveScreenshot: { maxDiffPixels: 20, threshold: 0.05 },
  },
  retries: 0,
  forbidOnly: true,
  reporter: [['list'], ['json']],
  use: {
    baseURL: `http://localhost:${port}/`,
    viewport: { width: 1440, height: 900 },
    // Each test starts with an empty profile, so only the offline and update tests pay for caching the whole page.
    serviceWorkers: 'block',
    launchOptions: {
      executablePath: process.env.SWARMSCOPE_CHROMIUM,
      args: [
        '--no-sandbox',
        '--disable-gpu',
        '--disable-quic',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        '--no-first-run',
        // Makes the headless shell lay out text as the full browser does, so that one set of screenshots fits both.
        '--font-render-hinting=slight',
      ],
    },
  },
  webServer: {
    command: `node src/tooling/run.mjs e2e/support/serve-build.ts ${port}`,
    url: `http://localhost:${port}/`,
    reuseExistingServer: false,
  },
});
