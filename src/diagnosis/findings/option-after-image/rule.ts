/** A Docker option was typed after the image, so the container received it. This rule reports that as a finding. */
import { isAmbiguousOption } from '../../../docker/stray-option.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { machineSubject, type Rule, type RuleReport, serviceRule } from '../rule.ts';

export const optionAfterImage: Rule<'option-after-image'> = (situation, found) => [
  ...serviceReports(situation, found),
  ...containerReports(situation),
];

const serviceReports = serviceRule<'option-after-image'>((service, situation) => {
  const { strayOption: option, stack } = service;
  if (!option || stack) return null;
  const exits = situation
    .failuresOf(service)
    .some(({ failure }) => failure.kind === 'exited' || failure.error.includes(`"${option}`));
  if (isAmbiguousOption(option) && !exits) return null;
  const { specChanged, scaled } = situation.historyOf(service) ?? {};
  return { severity: 'note', since: specChanged ?? scaled, figures: { option, container: null } };
});

function containerReports({ withAbnormalContainers }: Situation): RuleReport<'option-after-image'>[] {
  return withAbnormalContainers.flatMap((machine) =>
    machine.containers.flatMap(({ name, strayOption: option, compose, startedAt, exitCode }) => {
      // Codes from 128 mean that a signal ended the program, which the option did not cause.
      const hasFailed = exitCode > 0 && exitCode < 128;
      if (!option || compose || startedAt === null || (isAmbiguousOption(option) && !hasFailed)) return [];
      return {
        severity: 'note',
        subject: machineSubject(machine),
        key: name,
        since: startedAt,
        figures: { option, container: name },
      };
    }),
  );
}
