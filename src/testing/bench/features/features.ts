/** Measures the processor time of each feature that makes a user wait, once for a class and once for ten times as much. */
import type { Section } from '../measurement.ts';
import { inCommand } from './in-command.ts';
import { inPage } from './in-page.ts';
import { inSession } from './in-session.ts';

export const features: Section = {
  name: 'features',
  title: 'Processor time of each feature (one run each)',
  async *run() {
    for (const part of [inSession(), inCommand(), inPage()])
      for await (const [what, ms] of part) yield { what, unit: 'ms', values: [ms], better: 'less' };
  },
};
