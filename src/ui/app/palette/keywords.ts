/** The search palette's synonyms: words that a beginner may use for an action, besides those of its label. */
import { t } from '@lingui/core/macro';

/** The keys are the ids in `actions/actions.ts`. */
export const ACTION_KEYWORDS: Readonly<Record<string, string>> = {
  power: t`turn switch power off on shut down stop crash boot machine server`,
  cable: t`unplug plug pull cut network cable node offline`,
  drain: t`node maintenance empty evacuate`,
  promote: t`make node manager worker role`,
  kill: t`stop task`,
  move: t`drag migrate pin task container constraint`,
  rollout: t`rolling update upgrade deploy release change image broken bad service rollout`,
  attach: t`connect mount detach network volume secret service`,
  'scale-up': t`add more copies replicas containers tasks service`,
  'scale-down': t`fewer less copies replicas containers tasks service`,
  replace: t`restart rebalance redeploy service`,
  rollback: t`go rollback revert undo update previous old version service`,
  remove: t`delete rm service`,
};

export const KEYWORDS = {
  add: t`add create new make`,
  learn: t`course exercises troubleshooting incidents puzzles homework export progress`,
  open: t`import stack Compose my work autosave session lab sheet Markdown tutorial Play with Docker talk lesson assignment progress`,
  history: t`timeline events log branches bookmarks`,
  intro: t`take the tour`,
  ownApp: t`your application code project Node.js Express build deploy workspace starter`,
  startOver: t`reset restart clear everything cluster again`,
  darkTheme: t`dark mode night appearance`,
  lightTheme: t`light mode day appearance`,
  language: t`switch change language translation`,
  textSize: t`font size bigger zoom`,
  partition: t`split cut divide cluster brain`,
  restore: t`heal mend repair fix reconnect partition network cluster`,
} as const;
