/**
 * The texts of `index.html`, listed so that they are extracted. The build translates the HTML by looking them up.
 * Lingui extracts nothing from `locales`, the folder of its catalogues.
 */
import { t } from '@lingui/core/macro';

export const htmlTexts: readonly string[] = [
  t`Swarmscope: a Docker Swarm in a browser tab`,
  t`A whole Docker Swarm, simulated in your browser: real Raft, real scheduling, docker commands, and everything that can go wrong.`,
  t`Swarmscope simulates a Docker Swarm in this tab and needs JavaScript for it.`,
];
