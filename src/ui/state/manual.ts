/** The URLs of the manual's pages, which are deployed in `docs/` next to the app. */
import type { FindingCode } from '../../protocol/finding.ts';
import { isScormPackage } from './is-scorm-package.ts';

/** A test checks that each of these exists. */
export const MANUAL_PAGES = {
  index: 'index.html',
  differences: 'differences.html',
  standIns: 'images.html#stand-ins',
  imageBehaviour: 'images.html#define-an-images-behaviour',
} as const;

export type ManualPage = (typeof MANUAL_PAGES)[keyof typeof MANUAL_PAGES] | `findings.html#${FindingCode}`;

/** The single file and a SCORM package have no manual. */
export const hasManual = (): boolean => !import.meta.env.SWARMSCOPE_SINGLE && !isScormPackage();

export const manualAddress = (page: ManualPage): string => `./docs/${page}`;
