/** Gives the name of what Undo or Redo applies to, as in "Undo: kill node3". */
import { t } from '@lingui/core/macro';
import { i18n } from '#i18n';
import { faultLabel } from '../../course/format/fault-text.ts';
import type { Fault } from '../../protocol/faults.ts';
import type { UserAction } from '../../protocol/undo.ts';
import type { Replacement } from '../state/activity/record.ts';

/** `isBrief` drops the words that most commands share, so that a narrow button shows those that differ. */
export function actionName(action: UserAction | Replacement, isBrief = false): string {
  if ('cluster' in action) return action.isRestart ? t`start over` : t`change the cluster`;
  switch (action.kind) {
    case 'command': {
      // The input that is piped into docker says little, and may be a secret's value.
      const line = action.command
        .trim()
        .split('\n')[0]!
        .replace(/^(echo|printf) .*\| *(?=(sudo +)?docker )/, '');
      return isBrief ? briefCommand(line, action.host) : line;
    }
    case 'fault':
      return faultName(action.fault, isBrief);
    case 'add-node':
      return action.role === 'manager' ? t`add a manager` : t`add a worker`;
    case 'clients': {
      const { perSecond, visitors } = action;
      if (visitors !== undefined) return visitors ? t`send visitors` : t`stop the visitors`;
      return perSecond === 0 ? t`stop the clients` : t`send ${perSecond} req/s`;
    }
    case 'rush-hour': {
      const { service } = action;
      return isBrief ? t`rush hour` : t`rush hour for ${service}`;
    }
    case 'request':
      return `${action.method} ${action.path}`;
  }
}

/** Shortens a command line: `docker service create -d --name web nginx` becomes `create web`. */
function briefCommand(line: string, host: string): string {
  return line
    .replace(/^((cd|source|set|export) [^;&]*(;|&&) *)+(?=\S)/, '') // Leading setup commands
    .replace(/\.[a-z\d]{25}\b/g, '') // The id in a task's name
    .replace(/^(sudo +)?docker +(service +)?/, '')
    .replace(/ -d(?= )/, '')
    .replace(/^stack deploy (-\S+ ([^\s-]\S* )?)*(?=\w\S*$)/, 'deploy ') // The options before the stack's name
    .replace(/^swarm (join|leave)( [^;&|]*)?$/, `$1 ${host}`) // The host is what tells these apart
    .replace(/^(swarm init) (?!.*--force-new-cluster)[^;&|]*$/, '$1')
    .replace(/^network create .* (?=\w\S*$)/, 'network create ')
    .replace(/^node update --availability[ =](?=drain)/, '')
    .replace(/^(create|run) .*?--name[ =](\S+).*/, '$1 $2');
}

/** The first words of commands that say only which kind of object they are about. */
const GROUPS = /^(swarm|node|stack|network|volume|secret|config|container|image|compose|docker-machine) (?=\w)/;

/** Returns ever shorter forms of a brief name. Its verb says what it does, and its last word names the object. */
export function shorterNames(briefName: string): string[] {
  const action = briefName.replace(GROUPS, '');
  const words = action.split(' ');
  const abbreviations = [2, 1]
    .filter((kept) => words.length > kept + 1)
    .map((kept) => `${words.slice(0, kept).join(' ')} … ${words.at(-1)}`);
  return [action, ...abbreviations, words[0]!];
}

/** Names a power fault as the node's buttons do (Kill and Start), and any other fault by its label. */
function faultName(fault: Fault, isBrief: boolean): string {
  if (fault.kind === 'power-off' || fault.kind === 'power-on') {
    const node = fault.machine;
    return fault.kind === 'power-off' ? t`kill ${node}` : t`start ${node}`;
  }
  const label = isBrief && fault.kind === 'partition' ? t`Partition` : faultLabel(fault);
  // Another language may begin with a noun that keeps its capital.
  return i18n.locale === 'en' ? label.charAt(0).toLowerCase() + label.slice(1) : label;
}
