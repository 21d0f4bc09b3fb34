/** The error with which the daemon logs the end of a session. */
import type { SessionEnd } from '../../protocol/reasons.ts';

const TEXTS = {
  'no-answer': 'no answer',
  'connection-lost': 'connection lost',
  'heartbeat-unanswered': 'heartbeat without answer',
  'connection-refused': 'connection refused',
  'manager-changed': 'manager changed',
  'certificate-changed': 'certificate changed',
  'root-changed': 'root certificate changed',
} as const;

export const sessionEndText = (end: SessionEnd): string => (end.code === 'refused' ? end.message : TEXTS[end.code]);
