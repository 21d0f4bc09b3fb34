/** The actions for several selected objects at once. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { ActionButtons } from '../../../actions/action-buttons.tsx';
import { runEffects } from '../../../actions/effects.ts';
import { partitionEffects } from '../../../actions/link-effects.ts';
import { useCanFault } from '../../../actions/quick-actions.ts';
import { Button, CloseButton } from '../../../components/button.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { refName, splitRef } from '../../../state/rows.ts';
import { chooseLink } from '../../../state/tools.ts';
import { floatingBar } from './panel-classes.ts';
import { namesText } from './partitions.ts';

export function SelectionBar({ picked }: { picked: readonly ObjectRef[] }): JSX.Element {
  const names = useCluster(({ snapshot }) => namesText(picked.map((ref) => refName(snapshot, ref))));
  const count = picked.length;
  const nodes = picked.filter((ref) => ref.startsWith('machine:')).map((ref) => splitRef(ref).id);
  const hasLinks = useCanFault() && nodes.length === count;
  const [from, to] = nodes;
  const partition = (): void => {
    const { snapshot } = useCluster.getState();
    if (snapshot) runEffects(partitionEffects(snapshot, nodes));
  };
  return (
    <fieldset aria-label={t`Selection`} data-tool-panel="" className={`${floatingBar} flex-wrap`}>
      <span className="pr-1 font-semibold">{t`${count} selected: ${names}`}</span>
      <ActionButtons reference={picked.at(-1)!} size="small" className="" />
      {hasLinks && (
        <Button size="small" tooltip={t`Partition from the other nodes`} onClick={partition}>{t`Partition off`}</Button>
      )}
      {hasLinks && count === 2 && from && to && (
        <Button size="small" onClick={() => chooseLink({ from, to })}>{t`Link quality…`}</Button>
      )}
      <CloseButton
        size="small"
        aria-label={t`Clear the selection`}
        onClick={() => useCluster.getState().select(null)}
      />
    </fieldset>
  );
}
