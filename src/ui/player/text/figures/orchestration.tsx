/** The figures on how a swarm turns a service into running containers. */
import { t } from '@lingui/core/macro';
import { Fragment } from 'react';
import { Arrow, Box, Drawing, Label, Tile } from './shapes.tsx';

export function Planes() {
  return (
    <Drawing
      description={t`In the control plane, the managers decide what runs where. They send tasks to the data plane, where containers serve clients, and get the status back.`}
    >
      <Box at={[0, 0, 300, 70]} look="accentArea" />
      <Label x={10} y={15} anchor="start" look="accent">{t`Control plane`}</Label>
      <Label x={290} y={15} anchor="end">{t`decides what runs`}</Label>
      <Box at={[10, 30, 76, 30]}>{t`Manager`}</Box>
      <Box at={[112, 30, 76, 30]} look="leader">{t`Leader`}</Box>
      <Box at={[214, 30, 76, 30]}>{t`Manager`}</Box>
      <Arrow through={[109, 45, 89, 45]} accent />
      <Arrow through={[191, 45, 211, 45]} accent />
      <Arrow through={[135, 74, 135, 103]} />
      <Label x={126} y={88} anchor="end">{t`Tasks`}</Label>
      <Arrow through={[165, 104, 165, 75]} />
      <Label x={174} y={88} anchor="start">{t`Status`}</Label>
      <Box at={[0, 108, 300, 70]} look="area" />
      <Label x={10} y={123} anchor="start" look="strong">{t`Data plane`}</Label>
      <Label x={290} y={123} anchor="end">{t`serves the clients`}</Label>
      <Box at={[10, 138, 76, 30]}>{t`Client`}</Box>
      <Arrow through={[89, 153, 109, 153]} />
      <Tile at={[112, 138, 76, 30]}>web.1</Tile>
      <Arrow through={[191, 153, 211, 153]} />
      <Tile at={[214, 138, 76, 30]} hue={1}>
        db.1
      </Tile>
    </Drawing>
  );
}

export function Reconciliation() {
  return (
    <Drawing
      description={t`The desired state is three replicas, and two are running. The swarm compares them, creates one task, and compares again whenever either changes.`}
    >
      <Box at={[1, 1, 134, 62]} look="accent" />
      <Label x={68} y={16} look="accent">{t`Desired state`}</Label>
      <Box at={[165, 1, 134, 62]} />
      <Label x={232} y={16} look="strong">{t`Actual state`}</Label>
      {[1, 2, 3].map((slot) => (
        <Fragment key={slot}>
          <Box at={[slot * 38 - 24, 30, 32, 24]}>{slot}</Box>
          {slot < 3 && <Tile at={[slot * 38 + 140, 30, 32, 24]}>{slot}</Tile>}
        </Fragment>
      ))}
      <Box at={[254, 30, 32, 24]} look="missing" />
      <Arrow through={[68, 66, 68, 101, 96, 101]} />
      <Arrow through={[232, 66, 232, 101, 204, 101]} />
      <Box at={[100, 86, 100, 30]}>{t`Compare`}</Box>
      <Arrow through={[150, 119, 150, 143]} />
      <Label x={141} y={131} anchor="end">{t`One too few`}</Label>
      <Box at={[90, 147, 120, 30]} look="leader">{t`Create 1 task`}</Box>
      <Arrow through={[214, 162, 270, 162, 270, 67]} accent />
    </Drawing>
  );
}

export function TaskPipeline() {
  // The states are spelled as in Docker's tables, in every language.
  const stages = [
    { name: t`Orchestrator`, job: t`creates the task`, state: 'New' },
    { name: t`Allocator`, job: t`gives it addresses`, state: 'Pending' },
    { name: t`Scheduler`, job: t`picks a node`, state: 'Assigned' },
    { name: t`Dispatcher`, job: t`sends it there`, state: '' },
    { name: t`Agent`, job: t`runs the container`, state: 'Running' },
  ];
  return (
    <Drawing
      description={t`The orchestrator creates a task, which is New. The allocator gives it addresses: Pending. The scheduler picks a node: Assigned. The dispatcher sends it to that node, whose agent starts the container: Running.`}
    >
      {stages.map(({ name, job, state }, index) => {
        const y = 1 + index * 38;
        const isOnLeader = index < stages.length - 1;
        return (
          <Fragment key={name}>
            <Box at={[1, y, 96, 24]} look={isOnLeader ? 'accent' : 'node'}>
              {name}
            </Box>
            {isOnLeader && <Arrow through={[49, y + 25, 49, y + 36]} />}
            <Label x={105} y={y + 12} anchor="start">
              {job}
            </Label>
            {state && <Tile at={[233, y, 66, 24]}>{state}</Tile>}
          </Fragment>
        );
      })}
    </Drawing>
  );
}
