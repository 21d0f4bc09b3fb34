/**
 * Go's types of swarm objects, for templates of `inspect`: which fields there are, also where JSON leaves them out.
 * Source: `moby: api/types/swarm/*.go`, `api/types/mount`, `api/types/container` (health).
 */

import {
  goBool,
  goInt,
  goInt64,
  goInterface,
  goString,
  goUint32,
  goUint64,
  mapOf,
  pointerTo,
  sliceOf,
  type Typed,
} from '../../lib/go-template/go-value.ts';
import type { UpdateStateName } from '../../protocol/event-payloads.ts';
import type { TaskStateName } from '../../protocol/snapshot.ts';
import {
  alwaysSent,
  embed,
  goBytes,
  goDuration,
  keyed,
  nullable,
  omit,
  optional,
  stringMap,
  strings,
  stringType,
  struct,
} from './struct.ts';
import { goTime } from './time.ts';

/** `os.FileMode`: `-r--r--r--` in print. */
const fileMode: Typed<number> = { kind: 'uint', name: 'fs.FileMode', print: (value) => printMode(Number(value)) };

function printMode(mode: number): string {
  const bits = [...'rwxrwxrwx'].map((letter, i) => ((mode >> (8 - i)) & 1 ? letter : '-'));
  return `-${bits.join('')}`;
}

/** The Raft index of an object's last change. An update must name it. */
const version = {
  ...struct('swarm.Version', { Index: alwaysSent(goUint64) }),
  print: (value: unknown) => String((value as { Index?: number } | null)?.Index ?? 0),
};

export const meta = struct('swarm.Meta', { Version: version, CreatedAt: goTime, UpdatedAt: goTime });

export const annotations = struct('swarm.Annotations', { Name: omit(goString), Labels: stringMap });

export const driver = struct('swarm.Driver', { Name: omit(goString), Options: omit(stringMap) });

const tlsInfo = struct('swarm.TLSInfo', {
  /** PEM of the swarm's root certificate. The other two are DER. */
  TrustRoot: omit(goString),
  CertIssuerSubject: omit(goBytes),
  CertIssuerPublicKey: omit(goBytes),
});

const platform = struct('swarm.Platform', { Architecture: omit(goString), OS: omit(goString) });

/** Exactly one field is set. */
const genericResource = struct('swarm.GenericResource', {
  NamedResourceSpec: optional(struct('swarm.NamedGenericResource', { Kind: omit(goString), Value: omit(goString) })),
  DiscreteResourceSpec: optional(
    struct('swarm.DiscreteGenericResource', { Kind: omit(goString), Value: omit(goInt64) }),
  ),
}) as Typed<
  { NamedResourceSpec: { Kind?: string; Value?: string } } | { DiscreteResourceSpec: { Kind?: string; Value?: number } }
>;

const resources = struct('swarm.Resources', {
  NanoCPUs: omit(goInt64),
  MemoryBytes: omit(goInt64),
  GenericResources: omit(sliceOf(genericResource)),
});

export const availability = stringType<'active' | 'pause' | 'drain'>('swarm.NodeAvailability');

/** Body of `POST /nodes/{id}/update`. */
export const nodeSpec = struct('swarm.NodeSpec', {
  Annotations: embed(annotations),
  Role: alwaysSent(stringType<'worker' | 'manager'>('swarm.NodeRole')),
  Availability: alwaysSent(availability),
});

const nodeDescription = struct('swarm.NodeDescription', {
  Hostname: omit(goString),
  Platform: omit(platform),
  Resources: omit(resources),
  Engine: omit(
    struct('swarm.EngineDescription', {
      EngineVersion: omit(goString),
      Labels: omit(stringMap),
      Plugins: omit(sliceOf(struct('swarm.PluginDescription', { Type: omit(goString), Name: omit(goString) }))),
    }),
  ),
  TLSInfo: omit(tlsInfo),
  CSIInfo: omit(sliceOf(goInterface)),
});

/** `GET /nodes/{id}`. */
export const nodeType = struct('swarm.Node', {
  ID: goString,
  Meta: embed(meta),
  Spec: nodeSpec,
  Description: nodeDescription,
  Status: struct('swarm.NodeStatus', {
    State: omit(stringType<'unknown' | 'down' | 'ready' | 'disconnected'>('swarm.NodeState')),
    Message: omit(goString),
    Addr: omit(goString),
  }),
  ManagerStatus: optional(
    struct('swarm.ManagerStatus', {
      Leader: omit(goBool),
      Reachability: omit(stringType<'unknown' | 'unreachable' | 'reachable'>('swarm.Reachability')),
      Addr: omit(goString),
    }),
  ),
});

/** A mount, of services and of containers. */
export const mount = struct('mount.Mount', {
  Type: omit(stringType<'bind' | 'volume' | 'tmpfs' | 'npipe' | 'cluster' | 'image'>('mount.Type')),
  Source: omit(goString),
  Target: omit(goString),
  ReadOnly: omit(goBool),
  Consistency: omit(stringType('mount.Consistency')),
  BindOptions: optional(
    struct('mount.BindOptions', {
      Propagation: omit(stringType('mount.Propagation')),
      NonRecursive: omit(goBool),
      CreateMountpoint: omit(goBool),
    }),
  ),
  VolumeOptions: optional(
    struct('mount.VolumeOptions', {
      NoCopy: omit(goBool),
      Labels: omit(stringMap),
      Subpath: omit(goString),
      DriverConfig: optional(driver),
    }),
  ),
  ImageOptions: optional(struct('mount.ImageOptions', { Subpath: omit(goString) })),
  TmpfsOptions: optional(
    struct('mount.TmpfsOptions', {
      SizeBytes: omit(goInt64),
      Mode: omit(fileMode),
      Options: omit(sliceOf(strings)),
    }),
  ),
  ClusterOptions: optional(struct('mount.ClusterOptions', {})),
});

export const healthConfig = struct('v1.HealthcheckConfig', {
  Test: omit(strings),
  Interval: omit(goDuration),
  Timeout: omit(goDuration),
  StartPeriod: omit(goDuration),
  StartInterval: omit(goDuration),
  Retries: omit(goInt),
});

const fileTarget = (name: string) => struct(name, { Name: goString, UID: goString, GID: goString, Mode: fileMode });

const privileges = struct('swarm.Privileges', {
  CredentialSpec: nullable(
    pointerTo(struct('swarm.CredentialSpec', { Config: goString, File: goString, Registry: goString })),
  ),
  SELinuxContext: nullable(
    pointerTo(
      struct('swarm.SELinuxContext', {
        Disable: goBool,
        User: goString,
        Role: goString,
        Type: goString,
        Level: goString,
      }),
    ),
  ),
  Seccomp: optional(
    struct('swarm.SeccompOpts', { Mode: omit(stringType('swarm.SeccompMode')), Profile: omit(goBytes) }),
  ),
  AppArmor: optional(struct('swarm.AppArmorOpts', { Mode: omit(stringType('swarm.AppArmorMode')) })),
  NoNewPrivileges: goBool,
});

export const dnsConfig = struct('swarm.DNSConfig', {
  Nameservers: omit(strings),
  Search: omit(strings),
  Options: omit(strings),
});

export const containerSpec = struct('swarm.ContainerSpec', {
  Image: omit(goString),
  Labels: omit(stringMap),
  Command: omit(strings),
  Args: omit(strings),
  Hostname: omit(goString),
  Env: omit(strings),
  Dir: omit(goString),
  User: omit(goString),
  Groups: omit(strings),
  Privileges: optional(privileges),
  Init: optional(goBool),
  StopSignal: omit(goString),
  TTY: omit(goBool),
  OpenStdin: omit(goBool),
  ReadOnly: omit(goBool),
  Mounts: omit(sliceOf(mount)),
  StopGracePeriod: optional(goDuration),
  Healthcheck: optional(healthConfig),
  Hosts: omit(strings),
  DNSConfig: optional(dnsConfig),
  Secrets: omit(
    sliceOf(
      pointerTo(
        struct('swarm.SecretReference', {
          File: pointerTo(fileTarget('swarm.SecretReferenceFileTarget')),
          SecretID: goString,
          SecretName: goString,
        }),
      ),
    ),
  ),
  Configs: omit(
    sliceOf(
      pointerTo(
        struct('swarm.ConfigReference', {
          File: optional(fileTarget('swarm.ConfigReferenceFileTarget')),
          Runtime: optional(struct('swarm.ConfigReferenceRuntimeTarget', {})),
          ConfigID: goString,
          ConfigName: goString,
        }),
      ),
    ),
  ),
  Isolation: omit(stringType('container.Isolation')),
  Sysctls: omit(stringMap),
  CapabilityAdd: omit(strings),
  CapabilityDrop: omit(strings),
  Ulimits: omit(sliceOf(pointerTo(struct('units.Ulimit', { Name: goString, Hard: goInt64, Soft: goInt64 })))),
  OomScoreAdj: omit(goInt64),
});

const networkAttachmentConfig = struct('swarm.NetworkAttachmentConfig', {
  Target: omit(goString),
  Aliases: omit(strings),
  DriverOpts: omit(stringMap),
});

export const restartPolicy = struct('swarm.RestartPolicy', {
  Condition: omit(stringType<'none' | 'on-failure' | 'any'>('swarm.RestartPolicyCondition')),
  Delay: optional(goDuration),
  MaxAttempts: optional(goUint64),
  Window: optional(goDuration),
});

export const placement = struct('swarm.Placement', {
  Constraints: omit(strings),
  Preferences: omit(
    sliceOf(
      struct('swarm.PlacementPreference', {
        Spread: pointerTo(struct('swarm.SpreadOver', { SpreadDescriptor: goString })),
      }),
    ),
  ),
  MaxReplicas: omit(goUint64),
  Platforms: omit(sliceOf(platform)),
});

const taskSpec = struct('swarm.TaskSpec', {
  ContainerSpec: optional(containerSpec),
  PluginSpec: optional(goInterface),
  NetworkAttachmentSpec: optional(struct('swarm.NetworkAttachmentSpec', { ContainerID: goString })),
  Resources: optional(
    struct('swarm.ResourceRequirements', {
      Limits: optional(
        struct('swarm.Limit', { NanoCPUs: omit(goInt64), MemoryBytes: omit(goInt64), Pids: omit(goInt64) }),
      ),
      Reservations: optional(resources),
    }),
  ),
  RestartPolicy: optional(restartPolicy),
  Placement: optional(placement),
  Networks: omit(sliceOf(networkAttachmentConfig)),
  LogDriver: optional(driver),
  /** Changes whenever `service update --force` is given. */
  ForceUpdate: goUint64,
  Runtime: omit(stringType('swarm.RuntimeType')),
});

export const updateConfig = struct('swarm.UpdateConfig', {
  /** Tasks at once; 0 = all. */
  Parallelism: goUint64,
  Delay: omit(goDuration),
  FailureAction: omit(stringType<'pause' | 'continue' | 'rollback'>()),
  Monitor: omit(goDuration),
  MaxFailureRatio: { kind: 'float', name: 'float32' } as Typed<number>,
  Order: stringType<'stop-first' | 'start-first'>(),
});

const portConfig = struct('swarm.PortConfig', {
  Name: omit(goString),
  Protocol: omit(stringType<'tcp' | 'udp' | 'sctp'>('swarm.PortConfigProtocol')),
  TargetPort: omit(goUint32),
  PublishedPort: omit(goUint32),
  PublishMode: omit(stringType<'ingress' | 'host'>('swarm.PortConfigPublishMode')),
});

const endpointSpec = struct('swarm.EndpointSpec', {
  Mode: omit(stringType<'vip' | 'dnsrr'>('swarm.ResolutionMode')),
  Ports: omit(sliceOf(portConfig)),
});

/** Body of `POST /services/create` and of updates. */
export const serviceSpec = struct('swarm.ServiceSpec', {
  Annotations: embed(annotations),
  TaskTemplate: taskSpec,
  Mode: struct('swarm.ServiceMode', {
    Replicated: optional(struct('swarm.ReplicatedService', { Replicas: optional(goUint64) })),
    Global: optional(struct('swarm.GlobalService', {})),
    ReplicatedJob: optional(
      struct('swarm.ReplicatedJob', { MaxConcurrent: optional(goUint64), TotalCompletions: optional(goUint64) }),
    ),
    GlobalJob: optional(struct('swarm.GlobalJob', {})),
  }),
  UpdateConfig: optional(updateConfig),
  RollbackConfig: optional(updateConfig),
  Networks: omit(sliceOf(networkAttachmentConfig)),
  EndpointSpec: optional(endpointSpec),
});

/** `GET /services/{id}`. */
export const serviceType = struct('swarm.Service', {
  ID: goString,
  Meta: embed(meta),
  Spec: serviceSpec,
  PreviousSpec: optional(serviceSpec),
  Endpoint: struct('swarm.Endpoint', {
    Spec: endpointSpec,
    Ports: omit(sliceOf(portConfig)),
    VirtualIPs: omit(sliceOf(struct('swarm.EndpointVirtualIP', { NetworkID: omit(goString), Addr: omit(goString) }))),
  }),
  UpdateStatus: optional(
    struct('swarm.UpdateStatus', {
      State: omit(stringType<UpdateStateName>('swarm.UpdateState')),
      StartedAt: optional(goTime),
      CompletedAt: optional(goTime),
      Message: omit(goString),
    }),
  ),
  /** Present with `GET /services?status=true`. */
  ServiceStatus: optional(
    struct('swarm.ServiceStatus', { RunningTasks: goUint64, DesiredTasks: goUint64, CompletedTasks: goUint64 }),
  ),
  JobStatus: optional(struct('swarm.JobStatus', { JobIteration: version, LastExecution: omit(goTime) })),
});

const ipamOptions = struct('swarm.IPAMOptions', {
  Driver: omit(driver),
  Configs: omit(
    sliceOf(struct('swarm.IPAMConfig', { Subnet: omit(goString), Range: omit(goString), Gateway: omit(goString) })),
  ),
});

const swarmNetwork = struct('swarm.Network', {
  ID: goString,
  Meta: embed(meta),
  Spec: struct('swarm.NetworkSpec', {
    Annotations: embed(annotations),
    DriverConfiguration: optional(driver),
    IPv6Enabled: omit(goBool),
    Internal: omit(goBool),
    Attachable: omit(goBool),
    Ingress: omit(goBool),
    IPAMOptions: optional(ipamOptions),
    ConfigFrom: optional(struct('network.ConfigReference', { Network: goString })),
    Scope: omit(goString),
  }),
  DriverState: omit(driver),
  IPAMOptions: optional(ipamOptions),
});

const taskState = stringType<TaskStateName | 'allocated'>('swarm.TaskState');

/** `GET /tasks/{id}`. */
export const taskType = struct('swarm.Task', {
  ID: goString,
  Meta: embed(meta),
  Annotations: embed(annotations),
  Spec: taskSpec,
  ServiceID: omit(goString),
  /** 0 or absent for global services. */
  Slot: omit(goInt),
  NodeID: omit(goString),
  Status: struct('swarm.TaskStatus', {
    Timestamp: omit(goTime),
    State: omit(taskState),
    Message: omit(goString),
    Err: omit(goString),
    ContainerStatus: optional(struct('swarm.ContainerStatus', { ContainerID: goString, PID: goInt, ExitCode: goInt })),
    PortStatus: omit(struct('swarm.PortStatus', { Ports: omit(sliceOf(portConfig)) })),
  }),
  DesiredState: omit(taskState),
  NetworksAttachments: omit(
    sliceOf(struct('swarm.NetworkAttachment', { Network: omit(swarmNetwork), Addresses: omit(strings) })),
  ),
  GenericResources: omit(sliceOf(genericResource)),
  JobIteration: optional(version),
  Volumes: nullable(sliceOf(goInterface)),
});

/** Body of `POST /swarm/update`. */
export const swarmSpec = struct('swarm.Spec', {
  Annotations: embed(annotations),
  Orchestration: struct('swarm.OrchestrationConfig', { TaskHistoryRetentionLimit: optional(goInt64) }),
  Raft: struct('swarm.RaftConfig', {
    SnapshotInterval: omit(goUint64),
    KeepOldSnapshots: optional(goUint64),
    LogEntriesForSlowFollowers: omit(goUint64),
    ElectionTick: goInt,
    HeartbeatTick: goInt,
  }),
  Dispatcher: struct('swarm.DispatcherConfig', { HeartbeatPeriod: omit(goDuration) }),
  CAConfig: struct('swarm.CAConfig', {
    NodeCertExpiry: omit(goDuration),
    ExternalCAs: omit(
      sliceOf(
        struct('swarm.ExternalCA', {
          Protocol: goString,
          URL: goString,
          Options: omit(stringMap),
          CACert: goString,
        }) as Typed<{ Protocol: string; URL: string; Options?: Record<string, string>; CACert?: string }>,
      ),
    ),
    SigningCACert: omit(goString),
    SigningCAKey: omit(goString),
    ForceRotate: omit(goUint64),
  }),
  TaskDefaults: struct('swarm.TaskDefaults', { LogDriver: optional(driver) }),
  EncryptionConfig: struct('swarm.EncryptionConfig', { AutoLockManagers: goBool }),
});

/** `GET /swarm` and the cluster in `GET /info`, without tokens. */
const clusterInfoType = struct('swarm.ClusterInfo', {
  ID: goString,
  Meta: embed(meta),
  Spec: swarmSpec,
  TLSInfo: tlsInfo,
  RootRotationInProgress: goBool,
  DefaultAddrPool: nullable(strings),
  SubnetSize: goUint32,
  DataPathPort: goUint32,
});

/** The `Swarm` part of `GET /info`. */
export const swarmInfoType = struct('swarm.Info', {
  NodeID: goString,
  NodeAddr: goString,
  LocalNodeState: stringType<'inactive' | 'pending' | 'active' | 'error' | 'locked'>('swarm.LocalNodeState'),
  ControlAvailable: goBool,
  Error: goString,
  RemoteManagers: nullable(sliceOf(struct('swarm.Peer', { NodeID: goString, Addr: goString }))),
  Nodes: omit(goInt),
  Managers: omit(goInt),
  Cluster: optional(clusterInfoType),
  Warnings: omit(strings),
});

export const ipam = struct('network.IPAM', {
  Driver: goString,
  Options: nullable(stringMap),
  Config: nullable(
    sliceOf(
      struct('network.IPAMConfig', {
        Subnet: omit(goString),
        IPRange: omit(goString),
        Gateway: omit(goString),
        AuxAddress: keyed('AuxiliaryAddresses', stringMap, true),
      }),
    ),
  ),
});

/** `GET /networks/{id}`. */
export const networkType = struct('network.Inspect', {
  Name: goString,
  ID: keyed('Id', goString),
  Created: goTime,
  Scope: stringType<'local' | 'swarm' | 'global'>(),
  Driver: goString,
  EnableIPv4: goBool,
  EnableIPv6: goBool,
  IPAM: ipam,
  Internal: goBool,
  Attachable: goBool,
  Ingress: goBool,
  ConfigFrom: struct('network.ConfigReference', { Network: goString }),
  ConfigOnly: goBool,
  Containers: mapOf(
    struct('network.EndpointResource', {
      Name: goString,
      EndpointID: goString,
      MacAddress: goString,
      IPv4Address: goString,
      IPv6Address: goString,
    }),
  ),
  Options: nullable(stringMap),
  Labels: nullable(stringMap),
  Peers: omit(sliceOf(struct('network.PeerInfo', { Name: goString, IP: goString }))),
  /** Only with `?verbose=true`. */
  Services: omit(
    mapOf(
      struct('network.ServiceInfo', {
        VIP: goString,
        Ports: strings,
        LocalLBIndex: goInt,
        Tasks: sliceOf(
          struct('network.Task', { Name: goString, EndpointID: goString, EndpointIP: goString, Info: stringMap }),
        ),
      }),
    ),
  ),
});

/** `GET /volumes/{name}`. */
export const volumeType = struct('volume.Volume', {
  ClusterVolume: optional(goInterface),
  CreatedAt: omit(goString),
  Driver: goString,
  Labels: nullable(stringMap),
  Mountpoint: goString,
  Name: goString,
  Options: nullable(stringMap),
  Scope: stringType<'local' | 'global'>(),
  Status: omit(mapOf(goInterface)),
  /** In `GET /system/df` only. */
  UsageData: optional(struct('volume.UsageData', { RefCount: goInt64, Size: goInt64 })),
});

/** Body of `POST /secrets/create` and of updates. */
export const secretSpec = struct('swarm.SecretSpec', {
  Annotations: embed(annotations),
  Data: omit(goBytes),
  Driver: optional(driver),
  Templating: optional(driver),
});

/** `GET /secrets/{id}`. */
export const secretType = struct('swarm.Secret', {
  ID: goString,
  Meta: embed(meta),
  Spec: secretSpec,
});

/** Body of `POST /configs/create` and of updates. */
export const configSpec = struct('swarm.ConfigSpec', {
  Annotations: embed(annotations),
  Data: omit(goBytes),
  Templating: optional(driver),
});

/** `GET /configs/{id}`. */
export const configType = struct('swarm.Config', {
  ID: goString,
  Meta: embed(meta),
  Spec: configSpec,
});
