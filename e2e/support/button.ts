import type { Locator, Page } from '@playwright/test';

/** Finds a button by its whole name. */
export const button = (scope: Page | Locator, name: string | RegExp): Locator =>
  scope.getByRole('button', { name, exact: true });
