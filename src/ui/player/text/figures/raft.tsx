/** The figures on Raft's roles and its log. */
import { t } from '@lingui/core/macro';
import { Fragment } from 'react';
import { Arrow, Box, Drawing, Label, Tile } from './shapes.tsx';

export function RaftRoles() {
  return (
    <Drawing
      description={t`A follower becomes a candidate when its election timeout expires. With a majority of the votes, it becomes the leader; after a split vote, it tries again. A candidate that hears from a leader, and a leader that sees a higher term, become followers.`}
    >
      <Box at={[1, 42, 82, 36]}>{t`Follower`}</Box>
      <Box at={[213, 42, 86, 36]} look="accent">{t`Candidate`}</Box>
      <Box at={[213, 140, 86, 36]} look="leader">{t`Leader`}</Box>
      <Arrow through={[87, 53, 209, 53]} accent />
      <Label x={148} y={41} look="accent">{t`election timeout`}</Label>
      <Arrow through={[209, 67, 87, 67]} />
      <Label x={148} y={80}>{t`hears a leader`}</Label>
      <Arrow through={[238, 39, 238, 22, 274, 22, 274, 38]} />
      <Label x={299} y={9} anchor="end">{t`split vote: tries again`}</Label>
      <Arrow through={[256, 82, 256, 136]} accent />
      <Label x={247} y={114} anchor="end" look="accent">{t`majority of the votes`}</Label>
      <Arrow through={[209, 158, 42, 158, 42, 82]} />
      <Label x={126} y={170}>{t`sees a higher term`}</Label>
    </Drawing>
  );
}

export function RaftLog() {
  const logs = [
    { role: t`Leader`, length: 5 },
    { role: t`Follower`, length: 4 },
    { role: t`Follower`, length: 3 },
  ];
  const entries = [1, 2, 3, 4, 5];
  const left = (entry: number): number => 42 + entry * 42 + (entry === 5 ? 10 : 0);
  return (
    <Drawing
      description={t`The leader has five log entries, one follower has four and the other three. Entries 1 to 4 are committed, because a majority has stored entry 4, which is of the leader's term. Entry 5 is only on the leader and is not committed yet.`}
    >
      <Box at={[76, 0, 178, 154]} look="accentArea" />
      <Label x={165} y={15} look="accent">{t`Committed`}</Label>
      {logs.map(({ role, length }, row) => (
        <Fragment key={length}>
          <Label x={0} y={45 + row * 34} anchor="start" look={row === 0 ? 'accent' : 'strong'}>
            {role}
          </Label>
          {entries.map((entry) => {
            const at = [left(entry), 32 + row * 34, 36, 26] as const;
            if (entry > length) return <Box key={entry} at={at} look="missing" />;
            return entry === 5 ? (
              <Box key={entry} at={at}>
                {entry}
              </Box>
            ) : (
              <Tile key={entry} at={at} hue={1}>
                {entry}
              </Tile>
            );
          })}
        </Fragment>
      ))}
      <Label x={0} y={140} anchor="start">{t`Copies`}</Label>
      {entries.map((entry) => (
        <Label key={entry} x={left(entry) + 18} y={140} look={entry === 5 ? 'plain' : 'accent'}>
          {logs.filter(({ length }) => length >= entry).length}/{logs.length}
        </Label>
      ))}
      <Label x={150} y={169}>{t`Entry 5 still needs a majority.`}</Label>
    </Drawing>
  );
}
