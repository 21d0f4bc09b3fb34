/** Swarm ignores the stack file's `depends_on`. This rule detects that, and words.ts has the text for the user. */
import { deployedRule } from '../rule.ts';

export const dependsOnIgnored = deployedRule<'depends-on-ignored'>(({ dependsOn }, { stack }, { snapshot }) => {
  if (dependsOn.length === 0) return null;
  const names = dependsOn.map((name) => `${stack}_${name}`);
  const isAhead = snapshot.services.some(({ name, running }) => running === 0 && names.includes(name));
  return { dependencies: dependsOn, isAhead };
});
