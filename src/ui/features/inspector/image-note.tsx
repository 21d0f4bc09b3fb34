/**
 * The inspector's note on what is simulated in place of an image's software: a generic server (`standIn`), a recognised
 * simple page (`ownPage`), or what the user has defined (`behaviour`).
 */
import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { containerOfService, representativeContainer } from '../../../diagnosis/assessment/execution.ts';
import type { Inspected } from '../../../diagnosis/why/inspected.ts';
import { lackingText, skippedBuildText, standInReasonText } from '../../../diagnosis/words/execution-text.ts';
import type { ContainerView, Snapshot } from '../../../protocol/snapshot.ts';
import { ManualLink } from '../../actions/manual-link.tsx';
import { CodeLines } from '../../components/code.tsx';
import { MANUAL_PAGES } from '../../state/manual.ts';

const EXAMPLE = `x-swarmscope:
  ports: [8080]
  response: "Hello from {hostname}"
  calls: [db:5432]
  startup: 5s`;

/** Returns the container that represents the object. For a service, that is its newest, preferably a running one. */
function containerOf(snapshot: Snapshot, inspected: Inspected): ContainerView | undefined {
  if (inspected.kind === 'container') return inspected.container;
  if (inspected.kind === 'task') return representativeContainer(snapshot, new Set([inspected.task.id]));
  return inspected.kind === 'service' ? containerOfService(snapshot, inspected.service.id) : undefined;
}

export function ImageNote({ snapshot, inspected }: { snapshot: Snapshot; inspected: Inspected }) {
  const { standIn, ownPage, behaviour, execution } = containerOf(snapshot, inspected) ?? {};
  const lacks = execution?.kind === 'imitated' && execution.lacks;
  const skippedBuild = execution?.kind === 'code' && execution.skippedBuild;
  if (!standIn && !ownPage && !behaviour && !lacks && !skippedBuild) return null;
  return (
    <section aria-label={t`Simulated image`} className="mt-3 text-small leading-5 text-t2">
      {ownPage && (
        <p className="wrap-anywhere">{t`${ownPage} was recognised as a simple page. Its code does not run here: its text is served with the host name and environment variables filled in.`}</p>
      )}
      {lacks && <p className="wrap-anywhere">{lackingText(lacks)}</p>}
      {skippedBuild && <p className="wrap-anywhere">{skippedBuildText(skippedBuild)}</p>}
      {standIn && (
        <>
          <p>{t`This image is a stand-in. Its real software does not run here: a generic server listens on its ports and stays up.`}</p>
          {execution?.kind === 'stand-in' && <p className="wrap-anywhere">{standInReasonText(execution.reason)}</p>}
          <details>
            <summary className="cursor-pointer py-1 hover:text-t1 phone:py-3">{t`Define its behaviour`}</summary>
            <p>{t`Add a block like this to its service in the stack file. Real Docker ignores it.`}</p>
            <Settings text={EXAMPLE} />
            <p>
              <Trans>
                Labels work too: <code translate="no">--label swarmscope.ports=8080</code>.
              </Trans>{' '}
              <ManualLink page={MANUAL_PAGES.imageBehaviour}>{t`All settings`}</ManualLink>
            </p>
          </details>
        </>
      )}
      {behaviour && (
        <>
          <p>{t`These x-swarmscope settings or labels define how this image behaves:`}</p>
          <Settings text={behaviour.join('\n')} />
        </>
      )}
    </section>
  );
}

function Settings({ text }: { text: string }) {
  return (
    <CodeLines className="my-1 max-h-40 overflow-y-auto font-mono whitespace-pre-wrap text-t1 wrap-anywhere select-text">
      {text}
    </CodeLines>
  );
}
