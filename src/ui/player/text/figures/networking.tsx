/** The figures on ports, VXLAN and load balancing. */
import { t } from '@lingui/core/macro';
import { Fragment } from 'react';
import { Arrow, Box, Drawing, Label, Tile } from './shapes.tsx';

export function SwarmPorts() {
  const ports = [
    { port: '2377/tcp', use: t`cluster management`, twoWay: false },
    { port: '7946/tcp+udp', use: t`gossip`, twoWay: true },
    { port: '4789/udp', use: t`overlay traffic (VXLAN)`, twoWay: true },
  ];
  return (
    <Drawing
      description={t`Nodes reach the managers on TCP port 2377 for cluster management. All nodes gossip on TCP and UDP port 7946, and send overlay traffic to each other on UDP port 4789.`}
    >
      <Box at={[1, 1, 68, 176]} look="accent">{t`Manager`}</Box>
      <Box at={[231, 1, 68, 176]}>{t`Worker`}</Box>
      {ports.map(({ port, use, twoWay }, index) => (
        <Fragment key={port}>
          <Label x={150} y={16 + index * 60} look="code">
            {port}
          </Label>
          <Arrow through={[227, 29 + index * 60, 73, 29 + index * 60]} twoWay={twoWay} accent={!twoWay} />
          <Label x={150} y={42 + index * 60}>
            {use}
          </Label>
        </Fragment>
      ))}
    </Drawing>
  );
}

export function VxlanPacket() {
  return (
    <Drawing
      description={t`A packet from one task to another is wrapped in a VXLAN header with the network's ID, and then in a UDP packet from node to node on port 4789. The wrapping takes 50 bytes, which leaves an MTU of 1450.`}
    >
      <Box at={[1, 1, 298, 152]} />
      <Label x={12} y={17} anchor="start" look="strong">{t`Outer packet`}</Label>
      <Label x={288} y={17} anchor="end" look="code">
        UDP 4789
      </Label>
      <Label x={12} y={36} anchor="start">{t`from node1's address to node2's`}</Label>
      <Box at={[11, 51, 278, 92]} look="accent" />
      <Label x={22} y={67} anchor="start" look="accent">{t`VXLAN header`}</Label>
      <Label x={278} y={67} anchor="end" look="code">
        VNI 4097
      </Label>
      <Box at={[21, 83, 258, 50]} />
      <Tile at={[30, 94, 56, 28]}>client</Tile>
      <Label x={150} y={97} look="strong">{t`Inner packet`}</Label>
      <Arrow through={[90, 108, 210, 108]} />
      <Label x={150} y={120}>{t`overlay addresses`}</Label>
      <Tile at={[214, 94, 56, 28]} hue={1}>
        api.1
      </Tile>
      <Label x={150} y={169}>{t`50 bytes of headers: MTU 1450, not 1500`}</Label>
    </Drawing>
  );
}

export function VipAndDnsrr() {
  const tasks = [0, 1, 2];
  return (
    <Drawing
      description={t`With a virtual IP, DNS answers with one address, and a load balancer picks one of three tasks. With DNS round robin, DNS answers with the addresses of all three tasks, and the client picks one.`}
    >
      <Label x={71} y={8} look="accent">{t`Virtual IP`}</Label>
      <Label x={71} y={26}>{t`DNS: 1 address`}</Label>
      <Box at={[36, 40, 70, 26]}>{t`Client`}</Box>
      <Arrow through={[71, 68, 71, 86]} accent />
      <Box at={[16, 89, 110, 26]} look="accent">{t`Load balancer`}</Box>
      <path d="M150 0V178" className="stroke-line" />
      <Label x={229} y={8} look="accent">{t`DNS round robin`}</Label>
      <Label x={229} y={26}>{t`DNS: 3 addresses`}</Label>
      <Box at={[194, 40, 70, 26]} look="accent">{t`Client`}</Box>
      {tasks.map((task) => (
        <Fragment key={task}>
          <Arrow through={[59 + task * 12, 118, 23 + task * 48, 147]} accent={task === 0} dashed={task > 0} />
          <Tile at={[1 + task * 48, 151, 44, 26]}>api.{task + 1}</Tile>
          <Arrow through={[217 + task * 12, 69, 181 + task * 48, 147]} accent={task === 0} dashed={task > 0} />
          <Tile at={[159 + task * 48, 151, 44, 26]}>api.{task + 1}</Tile>
        </Fragment>
      ))}
    </Drawing>
  );
}

export function MeshAndProxy() {
  return (
    <Drawing
      description={t`The routing mesh works at layer 4: it sees only the port and sends each connection to any task. A reverse proxy works at layer 7: it reads the host name and a cookie, and picks the service and the task.`}
    >
      <Box at={[1, 26, 52, 28]}>{t`Client`}</Box>
      <Arrow through={[55, 40, 69, 40]} />
      <Box at={[72, 8, 140, 64]} />
      <Label x={142} y={22} look="strong">{t`Routing mesh`}</Label>
      <Label x={142} y={40}>{t`Layer 4`}</Label>
      <Label x={142} y={57}>{t`sees only the port`}</Label>
      {[0, 1, 2].map((task) => (
        <Fragment key={task}>
          <Arrow through={[215, 30 + task * 10, 243, 12 + task * 28]} />
          <Tile at={[247, 1 + task * 28, 52, 22]}>shop.{task + 1}</Tile>
        </Fragment>
      ))}
      <path d="M0 89H300" className="stroke-line" />
      <Box at={[1, 124, 52, 28]}>{t`Client`}</Box>
      <Arrow through={[55, 138, 69, 138]} accent />
      <Box at={[72, 106, 140, 64]} look="accent" />
      <Label x={142} y={120} look="accent">{t`Reverse proxy`}</Label>
      <Label x={142} y={138}>{t`Layer 7`}</Label>
      <Label x={142} y={155}>{t`reads host, cookie`}</Label>
      <Arrow through={[215, 138, 243, 138]} accent />
      <Tile at={[247, 99, 52, 22]}>shop.1</Tile>
      <Tile at={[247, 127, 52, 22]}>shop.2</Tile>
      <Tile at={[247, 155, 52, 22]} hue={1}>
        blog.1
      </Tile>
    </Drawing>
  );
}
