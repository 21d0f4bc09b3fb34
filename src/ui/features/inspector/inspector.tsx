/** The inspector of the selected object: its state, its actions, and the tabs Details, Why, Events and JSON. */

import { t } from '@lingui/core/macro';
import { ArrowLeft, History, X } from 'lucide-react';
import { useState } from 'react';
import { findingsAbout, type Inspected, objectsOf } from '../../../diagnosis/why/inspected.ts';
import type { ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { ActionButtons } from '../../actions/action-buttons.tsx';
import { seekTo } from '../../actions/time-control.ts';
import { Button, IconButton } from '../../components/button.tsx';
import { TabList } from '../../components/tabs.tsx';
import { WithCode } from '../../components/with-code.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { useFailureTest } from '../../state/failure-test.ts';
import { currentFindings } from '../../state/findings.ts';
import { useThrottled } from '../../state/hooks.ts';
import { chooseInspectorTab, type InspectorTab, useSidePanel } from '../../state/side-panel.ts';
import { ServiceIcon } from '../../views/parts/task-icon.tsx';
import { EventList } from '../../views/shared/events/event-list.tsx';
import { BeliefLabel } from '../../views/shared/node-symbol.tsx';
import { useNetworkColour } from '../../views/shared/request/network-colour.ts';
import { Details } from './details.tsx';
import { FindingList } from './finding-list.tsx';
import { JsonView } from './json-view.tsx';
import { withoutStaleLeader } from './last-known.ts';
import { RequestInspector } from './request-inspector.tsx';
import { jsonRequest, resolveSelection } from './subject.ts';
import { summaryOf } from './summary.ts';
import { useQuestions } from './use-questions.ts';
import { QuestionList, Why } from './why.tsx';

export default function Inspector() {
  const selection = useCluster((state) => state.selection);
  if (selection?.startsWith('flow:')) return <RequestInspector />;
  return selection && <ObjectInspector selection={selection} />;
}

function ObjectInspector({ selection }: { selection: ObjectRef }) {
  const snapshot = useThrottledSnapshot();
  if (!snapshot) return null;
  const inspected = resolveSelection(snapshot, useCluster.getState().events.list, selection);
  return (
    <div className="flex min-h-0 flex-1 flex-col phone:min-h-fit phone:flex-none" data-selection={selection}>
      <Heading snapshot={snapshot} inspected={inspected} />
      {inspected.kind === 'event' && <TimeButtons event={inspected.event} />}
      {inspected.kind === 'gone' ? (
        <>
          <ActionButtons reference={selection} className="px-4 pt-2.5" />
          <div className="flex-none desktop:max-h-[30vh] overflow-y-auto px-4 pt-3 empty:hidden">
            <FindingList own={findingsAbout(inspected, currentFindings())} findings={currentFindings()} />
          </div>
          <EventList objects={objectsOf(inspected)} />
        </>
      ) : (
        <Tabs key={selection} selection={selection} snapshot={snapshot} inspected={inspected} />
      )}
    </div>
  );
}

/** The close button is on the left. On the right, a double click would hit "Kill the leader", which moves there. */
function Heading({ snapshot, inspected }: { snapshot: Snapshot; inspected: Inspected }) {
  const { type, title, status, remark, belief, isFailing } = summaryOf(
    snapshot,
    inspected,
    useCluster.getState().events.list,
  );
  const isOverHistory = useSidePanel((state) => state.historyOpen);
  const isOverTest = useFailureTest((state) => state.isOpen);
  const backLabel = isOverHistory ? t`Back to the history` : isOverTest ? t`Back to the failure test` : null;
  return (
    <div className="flex items-start gap-2 px-4 pt-3 phone:pt-0">
      <div className="min-w-0 flex-1">
        <p className="text-small text-t3">{type}</p>
        <h2
          translate="no"
          id="inspector-title"
          tabIndex={-1}
          className={`flex items-center gap-2 font-bold outline-none wrap-anywhere ${inspected.kind === 'event' ? 'text-large' : 'text-heading'}`}
        >
          <Swatch inspected={inspected} />
          {title}
        </h2>
        {status && <p className={`text-body wrap-anywhere ${isFailing ? 'text-danger' : 'text-t2'}`}>{status}</p>}
        {belief && <BeliefLabel text={belief} />}
        <p className="text-small text-t2">{remark && <WithCode text={remark} />}</p>
      </div>
      <IconButton
        icon={backLabel ? ArrowLeft : X}
        aria-label={backLabel ?? t`Close the inspector`}
        shortcut="Escape"
        onClick={() => useCluster.getState().select(null)}
        className="-mr-1 desktop:order-first desktop:-ml-2"
      />
    </div>
  );
}

/** Repeats the colour that the views give a service or a network. */
function Swatch({ inspected }: { inspected: Inspected }) {
  const colourOf = useNetworkColour();
  if (inspected.kind === 'network')
    return <span className="h-1 w-5 flex-none rounded-full" style={{ background: colourOf(inspected.network.name) }} />;
  if (!('service' in inspected) || !inspected.service) return null;
  return <ServiceIcon hueIndex={inspected.service.hueIndex} image={inspected.service.image} />;
}

function TimeButtons({ event: { id } }: { event: TraceEvent }) {
  return (
    <fieldset className="flex flex-wrap gap-2 px-4 pt-2.5" aria-label={t`Time travel`}>
      <Button icon={History} onClick={() => void seekTo({ event: id })}>{t`Go to this event`}</Button>
      <Button onClick={() => void seekTo({ before: id })}>{t`Just before it`}</Button>
    </fieldset>
  );
}

const TAB_LABELS: Record<InspectorTab, string> = { facts: t`Details`, why: t`Why`, events: t`Events`, json: 'JSON' };
const objectTabs: readonly InspectorTab[] = ['facts', 'why', 'events', 'json'];
const eventTabs: readonly InspectorTab[] = ['why', 'facts'];

/** The actions come after the tabs, which so keep their place. On Why, they follow the answer, which needs the room. */
function Tabs({ selection, snapshot, inspected }: { selection: ObjectRef; snapshot: Snapshot; inspected: Inspected }) {
  // Objects share one remembered tab. An event always opens on Why.
  const isEvent = inspected.kind === 'event';
  const objectTab = useSidePanel((state) => state.inspectorTab);
  const [eventTab, setEventTab] = useState<InspectorTab>('why');
  const active = isEvent ? eventTab : objectTab;
  const open = (tab: InspectorTab) => (isEvent ? setEventTab(tab) : chooseInspectorTab(tab));
  const questionState = useQuestions(inspected, active === 'facts' || active === 'why');
  const [chosenQuestion, setChosenQuestion] = useState('');
  const ask = (question: string) => {
    setChosenQuestion(question);
    open('why');
    document.getElementById('inspector-tab-tab-why')?.focus();
  };
  return (
    <>
      <TabList
        name={t`Inspector tabs`}
        controls="inspector-tab"
        className="mx-4 mt-2.5 flex-none"
        tabs={(isEvent ? eventTabs : objectTabs).map((id) => ({ id, label: TAB_LABELS[id] }))}
        active={active}
        onChange={open}
      />
      {!isEvent && active !== 'why' && <ActionButtons reference={selection} className="px-4 pt-2.5" />}
      <div
        key={`${active} ${chosenQuestion}`}
        id="inspector-tab"
        role="tabpanel"
        aria-labelledby={`inspector-tab-tab-${active}`}
        tabIndex={active === 'events' ? undefined : 0}
        className={`min-h-0 flex-1 phone:min-h-fit phone:flex-none phone:overflow-visible ${active === 'events' ? 'flex flex-col pt-2' : 'overflow-y-auto px-4 py-3'}`}
      >
        {active === 'facts' && (
          <Details snapshot={snapshot} inspected={inspected}>
            {!isEvent && (
              <QuestionList name={t`Questions`} questions={questionState.questions} onAsk={ask} previewsFirst />
            )}
          </Details>
        )}
        {active === 'why' && <Why inspected={inspected} known={questionState} asked={chosenQuestion} onAsk={ask} />}
        {!isEvent && active === 'why' && <ActionButtons reference={selection} className="pt-3" />}
        {active === 'events' &&
          (inspected.kind === 'swarm' ? <EventList lane="raft" /> : <EventList objects={objectsOf(inspected)} />)}
        {active === 'json' && <JsonView request={jsonRequest(snapshot, inspected)} />}
      </div>
    </>
  );
}

const REFRESH_MS = 200;
const read = (): Snapshot | null => useCluster.getState().snapshot;

/** Returns the snapshot a few times a second, which is enough for text. */
function useThrottledSnapshot(): Snapshot | null {
  useThrottled(useCluster.subscribe, read, REFRESH_MS);
  // A render for another reason, such as a new selection, must not see an older snapshot.
  const snapshot = read();
  return snapshot && withoutStaleLeader(snapshot);
}
