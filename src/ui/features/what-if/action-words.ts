/** Words an action so that it completes a question: "… when node5 lost power?" */
import { t } from '@lingui/core/macro';
import { i18n } from '#i18n';
import { faultLabel } from '../../../course/format/fault-text.ts';
import { shortenCommand } from '../../../lib/text/shorten-command.ts';
import { readFault } from '../../../protocol/fault-syntax.ts';
import type { Fault } from '../../../protocol/faults.ts';
import type { UserAction } from '../../../protocol/undo.ts';
import { actionName } from '../../actions/action-name.ts';

const MAX_NAMED = 3;
/** A kept lesson has only the question to say what was run, so it has room for several options. */
const MAX_COMMAND = 120;

const listOf = (items: readonly string[]): string => new Intl.ListFormat(i18n.locale).format(items);

export function actionsText(actions: readonly UserAction[]): string {
  const killed = actions.flatMap((action) => killedBy(action) ?? []);
  const nodes = listOf(killed);
  if (killed.length > 1 && killed.length === actions.length) return t`${nodes} lost power`;
  const count = actions.length;
  return count > MAX_NAMED ? t`you caused ${count} faults` : listOf([...new Set(actions.map(actionText))]);
}

/** The lines must have been checked, as those of a lesson or a ready question are. */
export const linesText = (lines: readonly string[]): string =>
  actionsText(
    lines
      .filter((line) => !line.startsWith('wait '))
      .map((line) =>
        line.startsWith('!')
          ? { kind: 'fault', fault: readFault(line.slice(1)) }
          : { kind: 'command', host: '', command: line.replace(/^[\w.-]+:\s+/, '') },
      ),
  );

function killedBy(action: UserAction): string | undefined {
  if (action.kind === 'command') return /^docker-machine kill (\S+)$/.exec(action.command.trim())?.[1];
  return action.kind === 'fault' && action.fault.kind === 'power-off' ? action.fault.machine : undefined;
}

function actionText(action: UserAction): string {
  const node = killedBy(action);
  if (node) return t`${node} lost power`;
  switch (action.kind) {
    case 'fault':
      return faultText(action.fault);
    case 'rush-hour': {
      const { service } = action;
      return t`the rush hour hit ${service}`;
    }
    case 'add-node':
      return action.role === 'manager' ? t`a manager joined` : t`a worker joined`;
    default: {
      const command = shortenCommand(actionName(action, true), MAX_COMMAND);
      return t`you ran “${command}”`;
    }
  }
}

function faultText(fault: Fault): string {
  const node = 'machine' in fault ? fault.machine : '';
  switch (fault.kind) {
    case 'power-on':
      return t`${node} came back`;
    case 'cable-cut':
      return t`${node} was disconnected`;
    case 'daemon-stop':
      return t`the daemon on ${node} stopped`;
    case 'container-crash':
      return t`a container on ${node} crashed`;
    case 'partition': {
      const nodes = listOf(fault.machines);
      return t`a partition cut off ${nodes}`;
    }
    default: {
      const label = faultLabel(fault);
      return t`you chose “${label}”`;
    }
  }
}
