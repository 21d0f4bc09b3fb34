/**
 * JSON of the Docker Engine API 1.50, in Docker's own spelling: what the daemons answer and the command line reads.
 * A shape that `go-types/` describes is derived from there, so a new field is added there.
 * Optional means that the daemon leaves the field out when it is empty (Go's `omitempty`).
 * Durations are nanoseconds, CPUs are billionths, sizes are bytes, times are RFC 3339 with nanoseconds.
 * Source: `moby: api/types/swarm/*.go`, `api/types/system/info.go`, `api/types/container/*.go`, `api/swagger.yaml`.
 *
 * Intended use: `import type * as api from '../docker/engine-api.ts'`, then `api.Service`.
 */
import type { JsonOf } from '../lib/go-template/go-value.ts';
import type { containerType } from './go-types/container.ts';
import type { eventType } from './go-types/events.ts';
import type * as requests from './go-types/requests.ts';
import type * as swarm from './go-types/swarm.ts';
import type { serverInfo, versionType } from './go-types/system.ts';

/** User-defined names and values. */
export type Labels = Record<string, string>;

/** The fields of every swarm object. */
export type Meta = JsonOf<typeof swarm.meta>;

/** Name and labels, first fields of every spec. */
export type Annotations = JsonOf<typeof swarm.annotations>;

/** A driver by name with its options. */
export type Driver = JsonOf<typeof swarm.driver>;

// --- Nodes -------------------------------------------------------------------------------------------------------

export type NodeRole = NodeSpec['Role'];
export type NodeAvailability = NodeSpec['Availability'];
export type NodeSpec = Node['Spec'];
export type Platform = NonNullable<NodeDescription['Platform']>;
export type TlsInfo = ClusterInfo['TLSInfo'];
export type NodeDescription = Node['Description'];
export type GenericResource = NonNullable<Task['GenericResources']>[number];

/** `GET /nodes`, `GET /nodes/{id}`. */
export type Node = JsonOf<typeof swarm.nodeType>;

// --- Services ----------------------------------------------------------------------------------------------------

export type ServiceSpec = Service['Spec'];

/** Exactly one field is set. */
export type ServiceMode = ServiceSpec['Mode'];

/** The settings of an update or a rollback. */
export type UpdateConfig = NonNullable<ServiceSpec['UpdateConfig']>;
export type PublishMode = NonNullable<PortConfig['PublishMode']>;
export type PortProtocol = NonNullable<PortConfig['Protocol']>;
export type PortConfig = NonNullable<Endpoint['Ports']>[number];
export type EndpointSpec = Endpoint['Spec'];
export type Endpoint = Service['Endpoint'];
export type UpdateStatus = NonNullable<Service['UpdateStatus']>;
export type JobStatus = NonNullable<Service['JobStatus']>;

/** `GET /services`, `GET /services/{id}`. */
export type Service = JsonOf<typeof swarm.serviceType>;

/** Answer of `POST /services/create`. */
export interface ServiceCreateResponse {
  ID: string;
  Warnings?: string[] | null;
}

/** Answer of `POST /services/{id}/update`. */
export interface ServiceUpdateResponse {
  Warnings: string[] | null;
}

// --- Tasks -------------------------------------------------------------------------------------------------------

export type TaskState = NonNullable<Task['DesiredState']>;
export type TaskSpec = Task['Spec'];
export type ContainerSpec = NonNullable<TaskSpec['ContainerSpec']>;

/** Rights of a container beyond its capabilities. */
export type Privileges = NonNullable<ContainerSpec['Privileges']>;

/** Where a Windows service account is described; all but one are empty. */
export type CredentialSpec = NonNullable<Privileges['CredentialSpec']>;
export type MountType = NonNullable<Mount['Type']>;
export type Mount = JsonOf<typeof swarm.mount> & {
  /** The client sends these two, and the daemon drops them. */
  BindOptions?: { ReadOnlyNonRecursive?: boolean; ReadOnlyForceRecursive?: boolean };
};

export type HealthConfig = JsonOf<typeof swarm.healthConfig>;
export type DnsConfig = NonNullable<ContainerSpec['DNSConfig']>;

/** Where a secret or a config appears in a container. */
export type FileTarget = SecretReference['File'];
export type SecretReference = NonNullable<ContainerSpec['Secrets']>[number];
export type ConfigReference = NonNullable<ContainerSpec['Configs']>[number];
export type ResourceRequirements = NonNullable<TaskSpec['Resources']>;
export type RestartCondition = NonNullable<RestartPolicy['Condition']>;
export type RestartPolicy = NonNullable<TaskSpec['RestartPolicy']>;
export type Placement = NonNullable<TaskSpec['Placement']>;
export type NetworkAttachmentConfig = NonNullable<TaskSpec['Networks']>[number];
export type TaskStatus = Task['Status'];
export type NetworkAttachment = NonNullable<Task['NetworksAttachments']>[number];

/** A swarm network as tasks carry it. */
export type SwarmNetwork = NonNullable<NetworkAttachment['Network']>;

/** `GET /tasks`, `GET /tasks/{id}`. */
export type Task = JsonOf<typeof swarm.taskType>;

// --- Swarm -------------------------------------------------------------------------------------------------------

export type ExternalCa = NonNullable<SwarmSpec['CAConfig']['ExternalCAs']>[number];
export type SwarmSpec = JsonOf<typeof swarm.swarmSpec>;

/** The swarm without its tokens, as in `GET /info`. */
export type ClusterInfo = NonNullable<SwarmInfo['Cluster']>;

/** `GET /swarm`. */
export interface Swarm extends ClusterInfo {
  JoinTokens: { Worker: string; Manager: string };
}

/** Body of `POST /swarm/init`; the answer is the node's ID as a JSON string. */
export type SwarmInitRequest = JsonOf<typeof requests.initRequest>;

/** Body of `POST /swarm/join`. */
export type SwarmJoinRequest = JsonOf<typeof requests.joinRequest>;

/** Body of `POST /swarm/unlock`. */
export type SwarmUnlockRequest = JsonOf<typeof requests.unlockRequest>;

/** `GET /swarm/unlockkey`: an empty string when the swarm is not locked. */
export interface SwarmUnlockKeyResponse {
  UnlockKey: string;
}

export type LocalNodeState = SwarmInfo['LocalNodeState'];

/** The `Swarm` part of `GET /info`. */
export type SwarmInfo = Info['Swarm'];

// --- System ------------------------------------------------------------------------------------------------------

/** `GET /info`. */
export type Info = JsonOf<typeof serverInfo>;

/** `GET /version`. */
export type VersionInfo = JsonOf<typeof versionType>['Server'];

/** One message of `GET /events`. */
export type EventMessage = JsonOf<typeof eventType> & { time: number; timeNano: number };

// --- Networks ----------------------------------------------------------------------------------------------------

export type IpamConfig = NonNullable<Network['IPAM']['Config']>[number];

/** `GET /networks`, `GET /networks/{id}`. */
export type Network = JsonOf<typeof swarm.networkType>;
export type NetworkContainer = Network['Containers'][string];
export type NetworkService = NonNullable<Network['Services']>[string];

/** Body of `POST /networks/create`. */
export type NetworkCreateRequest = JsonOf<typeof requests.networkCreateRequest>;

/** Answer of `POST /networks/create`. */
export interface NetworkCreateResponse {
  Id: string;
  Warning: string;
}

// --- Containers, images, volumes ---------------------------------------------------------------------------------

export type ContainerState = ContainerInspect['State']['Status'];

export interface ContainerPort {
  IP?: string;
  PrivatePort: number;
  PublicPort?: number;
  Type: PortProtocol;
}

/** `GET /containers/json`. */
export interface ContainerSummary {
  Id: string;
  Names: string[];
  Image: string;
  ImageID: string;
  Command: string;
  /** Seconds since the epoch. */
  Created: number;
  Ports: ContainerPort[];
  SizeRw?: number;
  SizeRootFs?: number;
  Labels: Labels;
  State: ContainerState;
  /** For people: `Up 2 minutes (healthy)`. */
  Status: string;
  HostConfig: { NetworkMode?: string };
  NetworkSettings: { Networks: Record<string, EndpointSettings> };
  Mounts: MountPoint[];
}

export type EndpointSettings = ContainerInspect['NetworkSettings']['Networks'][string];
export type MountPoint = ContainerInspect['Mounts'][number];

/** `GET /containers/{id}/json`. */
export type ContainerInspect = JsonOf<typeof containerType>;

/** Body of `POST /containers/{id}/exec`. */
export type ExecCreateRequest = Partial<JsonOf<typeof requests.execCreateRequest>> & {
  Cmd: string[];
  Detach?: boolean;
};

/** Answer of `POST /containers/{id}/exec` and of other container requests that make something. */
export interface ContainerIdResponse {
  Id: string;
}

/** `GET /exec/{id}/json`. */
export interface ExecInspect {
  ID: string;
  Running: boolean;
  ExitCode: number | null;
  ContainerID: string;
  Pid: number;
}

/** `GET /images/json`. */
export interface ImageSummary {
  Id: string;
  ParentId: string;
  RepoTags: string[] | null;
  RepoDigests: string[] | null;
  /** Seconds since the epoch. */
  Created: number;
  Size: number;
  SharedSize: number;
  Containers: number;
  Labels: Labels | null;
}

/** `GET /distribution/{name}/json`: the digest a tag stands for at the registry. */
export interface DistributionInspect {
  Descriptor: { mediaType: string; digest: string; size: number };
  Platforms: { architecture: string; os: string }[];
}

/** `GET /volumes/{name}`. */
export type Volume = JsonOf<typeof swarm.volumeType>;

/** `GET /volumes`. */
export interface VolumeList {
  Volumes: Volume[] | null;
  Warnings: string[] | null;
}

// --- Secrets and configs -----------------------------------------------------------------------------------------

export type SecretSpec = Secret['Spec'];

/** `GET /secrets`, `GET /secrets/{id}`. */
export type Secret = JsonOf<typeof swarm.secretType>;
export type ConfigSpec = Config['Spec'];

/** `GET /configs`, `GET /configs/{id}`. */
export type Config = JsonOf<typeof swarm.configType>;
