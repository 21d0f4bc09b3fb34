/**
 * Tasks have exited with code 0, and the restart policy asks for no more. This rule detects that, and words.ts has the
 * text for the user. `docker service ls` shows them as missing for ever.
 */
import { earliest } from '../../facts/history/event-ref.ts';
import { serviceRule } from '../rule.ts';
import { unrestartedSlots } from '../unrestarted-slots.ts';

export const serviceFinished = serviceRule<'service-finished'>((service, situation) => {
  const slots = unrestartedSlots(service, situation).filter(({ isFinished }) => isFinished);
  if (slots.length === 0) return null;
  return {
    severity: 'note',
    since: earliest(slots.map(({ record }) => record.left ?? record.ended)),
    figures: { count: slots.length, ...(service.mode === 'global' && { isGlobal: true }) },
  };
});
