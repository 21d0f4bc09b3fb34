/** Builds the caption after a command that only changed the store, such as "The leader has created the secret db." */
import { t } from '@lingui/core/macro';
import { i18n } from '#i18n';
import { numberText } from '../../../lib/number-text.ts';
import type { NodeChanges, SwarmCredential } from '../../../protocol/event-payloads.ts';
import { firstPhrases, settingPhrase } from '../../words/change-summary.ts';
import { rotationText, settingChanges } from '../../words/cluster-settings.ts';
import { nodeStateText } from '../../words/docker-terms.ts';
import { type ObjectKind, objectsText } from '../../words/store-objects.ts';
import { type CaptionText, captionLines, shortList } from '../../words/wording.ts';
import type { Outcome } from '../shared-words.ts';

/** Of the objects of one command, the caption names the first of these kinds. */
const KINDS: readonly ObjectKind[] = ['service', 'node', 'network', 'secret', 'config'];

const unchanged = (): CaptionText =>
  captionLines(t`Nothing has changed.`, t`The swarm already had this desired state.`);

export function changeRecap({ service, changes, stopped, added, cost }: Outcome<'changed'>): CaptionText {
  if (Object.keys(changes).length === 0) return unchanged();
  const summary = firstPhrases(changes).join(', ');
  const lead = summary ? t`${service} changed: ${summary}.` : t`The update of ${service} is stored.`;
  if (stopped || added) return captionLines(lead, t`That changes which nodes get a task.`);
  if (!cost || !changes.settings?.some(({ setting }) => setting === 'labels'))
    return captionLines(lead, t`No task was replaced.`);
  const time = `${numberText(cost / 1000, i18n.locale)}\u00a0ms`;
  return captionLines(
    t`A request to ${service} costs ${time} of CPU time.`,
    t`That is an assumption, and no task was restarted.`,
  );
}

export function acceptedRecap({ changes }: Outcome<'accepted'>): CaptionText {
  const [main = changes[0]] = KINDS.flatMap((kind) => changes.find(({ object }) => object === kind) ?? []);
  if (!main) return unchanged();
  if (main.object === 'swarm') return swarmRecap(main.changes.rotated, settingChanges(main.changes));
  const alike = changes.filter(({ is, object }) => is === main.is && object === main.object);
  const objects = objectsText(
    main.object,
    alike.map(({ name }) => name),
  );
  if (main.is === 'updated')
    return main.object === 'node' && alike.length === 1
      ? nodeRecap(main.name, main.changes)
      : captionLines(t`The leader has updated ${objects}.`);
  if (main.is === 'created')
    return captionLines(t`The leader has created ${objects}.`, creationText(main.object, main.isOverlay));
  const others = shortList(
    changes.filter((one) => one.is === 'removed' && !alike.includes(one)).map(({ name }) => name),
  );
  return captionLines(
    t`The leader has removed ${objects}.`,
    others ? t`It has also removed ${others}, but named volumes stay.` : removalText(main.object),
  );
}

function creationText(kind: ObjectKind, isOverlay = false): string {
  if (isOverlay) return t`Services on the same network can reach each other by name.`;
  if (kind === 'secret')
    return t`The managers keep secrets in the Raft log, and send a worker only those that its tasks use.`;
  return kind === 'config'
    ? t`The managers keep configs in the Raft log, and send a worker only those that its tasks use.`
    : '';
}

const removalText = (kind: ObjectKind): string =>
  kind === 'service' ? t`The containers stop and are not replaced, but named volumes stay.` : '';

function nodeRecap(node: string, { availability, labels }: NodeChanges): CaptionText {
  const summary = settingPhrase({ setting: 'labels', ...labels });
  if (!availability)
    return captionLines(
      t`${node} changed: ${summary}.`,
      t`A service can choose nodes by their labels, with \`--constraint\`.`,
    );
  const state = nodeStateText(availability.to);
  return captionLines(
    t`The availability of ${node} is ${state} now.`,
    availability.to === 'active' ? t`Swarm does not rebalance, so only new tasks go there.` : '',
  );
}

function swarmRecap([rotated]: readonly SwarmCredential[], settings: readonly string[]): CaptionText {
  const [setting = ''] = settings;
  if (!rotated) return captionLines(t`The swarm was updated.`, setting);
  return captionLines(
    rotationText(rotated),
    setting ||
      (rotated === 'unlock key' ? '' : t`The old token admits no more hosts, but those that have joined stay.`),
  );
}
