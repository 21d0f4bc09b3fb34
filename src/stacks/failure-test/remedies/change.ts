/** A candidate remedy, and the means to put one together. */
import { t } from '@lingui/core/macro';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import type { Edit } from '../../edit/edit-stack.ts';
import type { Baseline } from '../baseline.ts';
import type { Subject } from '../subjects.ts';

export interface Change {
  words: string;
  price: string[];
  edits: Edit[];
  /** They run before the files are deployed. */
  commands?: string[];
  /** The commands that `words` asks for after the deployment. The first waits for its update. */
  afterwards?: string[];
  /** The checklist's button, and the few words beside it. */
  label?: string;
  summary?: string;
}

export interface Patient extends Subject {
  baseline: Baseline;
  /** The node to pin it to, if there is a safe one. */
  home: string | undefined;
}

/** False: it does not apply. */
export type Option = Change | false;

export const at = ({ service }: Subject, setting: string): string[] => [
  'services',
  service.name.slice(`${service.stack}_`.length),
  ...setting.split('.'),
];

/** The first is needed, and the others come with it where they apply. The first that has a label names them all. */
export function together(first: Option, ...others: Option[]): Option {
  const all = [first, ...others].filter((one) => one !== false);
  return (
    first && {
      ...all.find(({ label }) => label),
      words: sentences(...all.map(({ words }) => words)),
      price: all.flatMap(({ price }) => price),
      edits: all.flatMap(({ edits }) => edits),
      commands: all.flatMap(({ commands = [] }) => commands),
      afterwards: all.flatMap(({ afterwards = [] }) => afterwards),
    }
  );
}

export function stopFirst(one: Patient): Option {
  const orders = { update_config: one.spec.UpdateConfig?.Order, rollback_config: one.spec.RollbackConfig?.Order };
  const keys = Object.entries(orders).flatMap(([key, order]) => (order === 'start-first' ? key : []));
  return (
    keys.length > 0 && {
      words: t`Use \`order: stop-first\`, so that the old task makes room for the new one.`,
      price: [t`Each task is away for a moment during an update.`],
      edits: keys.map((key) => ({ path: at(one, `deploy.${key}.order`), set: 'stop-first' })),
    }
  );
}

/** Returns a name for a volume that the files do not use yet. */
export function newVolumeName({ baseline }: Patient, wanted: string): string {
  let name = wanted;
  while (baseline.places.has(['volumes', name])) name += '-new';
  return name;
}

export const literally = (text: string): string => text.replace(/\W/g, '\\$&');
