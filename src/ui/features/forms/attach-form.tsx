/** The dialog that attaches networks, volumes and secrets to a service, or detaches them. */
import { t } from '@lingui/core/macro';
import { Plus } from 'lucide-react';
import { Fragment, type JSX, useState } from 'react';
import type { ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { Button } from '../../components/button.tsx';
import { Checkbox } from '../../components/fields.tsx';
import { openForm } from '../../state/dialog.ts';
import { type Attachment, attachCommand, attachmentsOf, isNewMount, pathErrors } from './attachments.ts';
import { CommandForm } from './command-form.tsx';
import { TextField } from './form-fields.tsx';

const GROUPS = [
  { kind: 'network', title: t`Networks`, add: t`Add network` },
  { kind: 'volume', title: t`Volumes`, add: t`Add volume` },
  { kind: 'secret', title: t`Secrets`, add: t`Add secret` },
] as const;

export function AttachForm({ snapshot, service }: { snapshot: Snapshot; service: ServiceView }): JSX.Element {
  const { name } = service;
  const [rows, setRows] = useState(() => attachmentsOf(snapshot, service));
  const edit = (row: Attachment, change: Partial<Attachment>): void =>
    setRows(rows.with(rows.indexOf(row), { ...row, ...change }));
  return (
    <CommandForm
      title={t`Attach to ${name}`}
      intro={t`A task never changes, so Swarm replaces the service's tasks in a rolling update.`}
      command={attachCommand(name, rows)}
      errors={pathErrors(service, rows)}
      submit={t`Update service`}
    >
      {GROUPS.map(({ kind, title, add }) => {
        const groupRows = rows.filter((row) => row.kind === kind);
        return (
          <fieldset key={kind} className="min-w-0">
            <legend className="text-small font-semibold">{title}</legend>
            {groupRows.length === 0 && (
              <Button size="small" icon={Plus} onClick={() => openForm({ kind: 'add', object: kind })}>
                {add}
              </Button>
            )}
            {groupRows.map((row) => (
              <Fragment key={rows.indexOf(row)}>
                <Checkbox
                  className="min-h-7 gap-2 wrap-anywhere phone:min-h-11"
                  checked={row.isWanted}
                  onChange={(isWanted) => edit(row, { isWanted })}
                >
                  <span translate="no">{row.isAttached && row.path ? `${row.name}:${row.path}` : row.name}</span>
                </Checkbox>
                {isNewMount(row) && (
                  <TextField
                    name={row.name}
                    label={t`Folder in the container`}
                    value={row.path}
                    onChange={(path) => edit(row, { path })}
                  />
                )}
              </Fragment>
            ))}
          </fieldset>
        );
      })}
      {rows.some(isNewMount) && (
        <p className="text-small text-t2">{t`A volume keeps files on one node's disk. A task on another node gets its own, empty volume of the same name.`}</p>
      )}
    </CommandForm>
  );
}
