// @module-tag slow
/** No typed command may hang the simulation: every command here ends, or yields so that Ctrl-C can end it. */

import { describe, expect, test } from 'vitest';
import { quoteForReading } from '../../../lib/text/quoting.ts';
import { hostileCommands, torture } from './hostile-commands.ts';

describe('no command hangs the simulation', () => {
  test.each(hostileCommands)('%s', async (_name, source) => {
    const { ended } = await torture(source);
    expect(ended).toBe(true);
  });

  test('nor does a nested shell', async () => {
    const { ended } = await torture(`bash -c ${quoteForReading('while :; do :; done')}`);
    expect(ended).toBe(true);
  });
});
