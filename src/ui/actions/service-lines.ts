/** Finds the services of a stack file, even while it has errors, and shows a service's lines in the workspace. */
import { yamlLanguage } from '@codemirror/lang-yaml';
import { t } from '@lingui/core/macro';
import type { DeployedFile } from '../../protocol/command-report.ts';
import { chooseFile, openWorkspace, setStatus, textOf, useWorkspace } from '../state/workspace.ts';

type Tree = ReturnType<typeof yamlLanguage.parser.parse>;
type SyntaxNode = Tree['topNode'];

export interface ServiceRange {
  name: string;
  from: number;
  to: number;
}

export function serviceRanges(text: string, tree: Tree = yamlLanguage.parser.parse(text)): ServiceRange[] {
  const pairsIn = (node: SyntaxNode | null | undefined): SyntaxNode[] =>
    (node?.getChild('BlockMapping') ?? node?.getChild('FlowMapping'))?.getChildren('Pair') ?? [];
  const nameOf = (pair: SyntaxNode): string => {
    const key = pair.getChild('Key');
    return text.slice(key?.from, key?.to).replace(/^["']|["']$/g, '');
  };
  const services = pairsIn(tree.topNode.getChild('Document')).find((pair) => nameOf(pair) === 'services');
  return pairsIn(services).map((pair) => ({ name: nameOf(pair), from: pair.from, to: pair.to }));
}

/** Returns the first and the last line of a service, or null if the text does not define it. */
export function linesOfService(text: string, name: string): { line: number; lastLine: number } | null {
  const range = serviceRanges(text).find((one) => one.name === name);
  const lineAt = (offset: number): number => text.slice(0, offset).split('\n').length;
  return range ? { line: lineAt(range.from), lastLine: lineAt(text.slice(0, range.to).trimEnd().length) } : null;
}

/** Opens the first of a deployment's files that defines the service. `name` has no prefix. */
export async function showService(host: string, { directory = '~', paths }: DeployedFile, name: string): Promise<void> {
  for (const given of paths) {
    const path = given.startsWith('/') ? given : `${directory}/${given}`;
    const { isOpen, project } = useWorkspace.getState();
    await openWorkspace({ host, file: path, ...(!isOpen && !project && { folder: `${path}/..` }) });
    const shown = useWorkspace.getState();
    const lines = shown.file !== null && linesOfService(textOf(shown, shown.file), name);
    if (lines) return chooseFile(shown.file!, lines);
  }
  setStatus(t`This file no longer has the service ${name}.`);
}
