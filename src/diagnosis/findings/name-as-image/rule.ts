/** A service without a name has a well-known image as its command, so `--name` may be missing. This rule reports it. */
import { isWellKnown } from '../../../images/catalogue/spelling.ts';
import { serviceRule } from '../rule.ts';

const GENERATED_NAME = /^[a-z]+_[a-z]+$/;

export const nameAsImage = serviceRule<'name-as-image'>((service, situation) => {
  const { soleArgument: argument, name, stack } = service;
  if (!argument || stack || !GENERATED_NAME.test(name) || !isWellKnown(argument)) return null;
  const image = /^([\w-]+)(:latest)?(@|$)/.exec(service.image)?.[1];
  if (!image || isWellKnown(image)) return null;
  const { specChanged, scaled } = situation.historyOf(service) ?? {};
  return { severity: 'note', since: specChanged ?? scaled, figures: { image, argument } };
});
