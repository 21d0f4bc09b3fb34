import { expect, test } from 'vitest';
import { validateStopSignal } from './signals.ts';

test.each(['', 'SIGTERM', 'quit', 'SigUsr1', '15', '64', '65', 'SIGRTMIN+3'])('%j is a valid stop signal', (text) => {
  expect(validateStopSignal(text)).toBeNull();
});

test.each(['SIGFOO', '0', 'SIGRTMIN+16', 'TERM 1'])("%j is rejected with Docker's error", (text) => {
  expect(validateStopSignal(text)).toBe(`invalid signal: ${text}`);
});
