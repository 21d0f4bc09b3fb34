/** The fields of saved work, of the Engine API and of stack files that hold no value. Every other text is one. */

const setOf = (words: string): ReadonlySet<string> => new Set(words.trim().split(/\s+/));

/** The texts of these fields are names, ids or fixed words. The fields inside them are classified by themselves. */
export const PLAIN_FIELDS = setOf(`
  start inputs branches from marks whatIf subject compared with followed copy request requests update query body note
  file action change written removed target origin imported assumptions provisions order targets web route rushHour
  hosts services publish previousSpec outdated spec reached status failure entries folder beside
  kind is for host hash lens view world profile example mode address architecture availability nodeId exports
  resources slot state method path paths source volume part device protocol key ref on off setting only
  service serviceId container role machine stack directory images
  stackFiles ownFiles undecoded stackName options sharedPaths sharedVolumes fileServers logPlugins volumePlugins
  version dockerfile force tail since until stdout stderr stream follow timestamps details all size signal condition
  platform rm forcerm nocache pull q quiet networkmode pause rollback registryAuthFrom insertDefaults verbose scope
  rotateWorkerToken rotateManagerToken rotateManagerUnlockKey noOverwriteDirNonDir copyUIDGID noprune logs v h w
  limit digests manifests type detachKeys one-shot shared-size serveraddress time earlier keptId id

  Spec PreviousSpec TaskTemplate ContainerSpec HostConfig NetworkingConfig Config Mounts BindOptions VolumeOptions
  TmpfsOptions ImageOptions DriverConfig Driver LogDriver LogConfig Healthcheck HealthCheck Secrets Configs File
  Resources Limits Reservations GenericResources DiscreteResourceSpec NamedResourceSpec RestartPolicy Placement
  Preferences Spread Platforms Platform Networks Network NetworksAttachments Mode UpdateConfig RollbackConfig
  EndpointSpec EndpointConfig Endpoint Ports PortStatus VirtualIPs UpdateStatus JobStatus Status ContainerStatus
  ManagerStatus Description Engine Plugins DNSConfig Privileges SELinuxContext Seccomp AppArmor CredentialSpec Ulimits
  IPAM IPAMConfig IPAMOptions DriverState ConfigFrom Templating TaskDefaults CAConfig ExternalCAs JoinTokens Swarm
  Cluster RemoteManagers Components Actor Peers Descriptor Devices DeviceRequests NetworkAttachmentSpec
  ID Id ServiceID NodeID NetworkID ContainerID SecretID ConfigID EndpointID SecretName ConfigName Container Type Kind
  Source Subpath Propagation Consistency UID GID User Groups GroupAdd Dir WorkingDir Domainname StopSignal Isolation
  CapabilityAdd CapabilityDrop CapAdd CapDrop Hosts ExtraHosts Nameservers Search Dns DnsSearch Links VolumesFrom
  VolumeDriver Binds NetworkMode PidMode IpcMode UTSMode UsernsMode CgroupnsMode CgroupParent Runtime
  PathOnHost PathInContainer CgroupPermissions Capabilities CpusetCpus CpusetMems DetachKeys MacAddress Value
  Condition Constraints SpreadDescriptor Architecture OS Os Arch Variant FailureAction Order Protocol PublishMode
  Addr Addresses IP Subnet Gateway IPRange IPv4Address IPv6Address Scope Role Availability Reachability State
  DesiredState CreatedAt UpdatedAt StartedAt CompletedAt Created Timestamp LastExecution EngineVersion
  ListenAddr AdvertiseAddr DataPathAddr RemoteAddrs DefaultAddrPool NodeAddr LocalNodeState
  Version ApiVersion MinAPIVersion GitCommit GoVersion KernelVersion BuildTime ServerVersion OperatingSystem OSType
  OSVersion SystemTime LoggingDriver CgroupDriver CgroupVersion DockerRootDir IndexServerAddress DefaultRuntime
  InitBinary SecurityOptions CDISpecDirs Volume Log Authorization ProductLicense mediaType digest
`);

/** The Engine API's fields have capitals, except those of an archive and of a login. */
export const BODY_FIELDS = setOf('entries path text username password serveraddress auth identitytoken registrytoken');

/** The product writes all that is below these, from names and fixed words, apart from a firewall rule's comment. */
export const SEALED_FIELDS = setOf(`
  fault firewall server TLSInfo DriverStatus Details Runtimes RegistryConfig ContainerdCommit
  RuncCommit InitCommit Containerd FirewallBackend PortBindings AuxiliaryAddresses
`);

/** The keys of these are names, and their values are classified by themselves. */
export const BY_NAME = setOf('EndpointsConfig Containers HostFiles');

export const OWN_NAMES = setOf('Name Hostname Aliases Target');

/** These hold command lines, or the moves of a question. */
export const LINES = setOf('command commands setup action');

/** The fixed words and ids of a command's report. */
export const REPORT_FIELDS = setOf('is of for given wanted id');

/** Programs, or the user's prose, that may quote a value. */
export const ECHOES = setOf(
  'Message Err Error Warning Warnings message title answer wrong left right about filters echoes',
);

export const SECRETS = setOf(
  'username password identitytoken registrytoken auth SigningCAKey JoinToken UnlockKey Worker Manager',
);
export const ARGUMENTS = setOf('Command Args Entrypoint Cmd Test');
export const VARIABLES = setOf('Env buildargs');
export const SETTINGS = setOf(
  'Labels Options DriverOpts Sysctls Annotations Attributes Tmpfs StorageOpt labels engineLabels',
);

/** The attributes of an event that are not a container's labels. */
export const EVENT_ATTRIBUTES = setOf('name image container execID driver type exitCode signal');

/** A client writes these headers itself. */
export const CLIENT_HEADERS = setOf(`
  accept accept-encoding accept-language cache-control connection content-length content-type host upgrade user-agent size
  access-control-request-headers access-control-request-method origin sec-fetch-dest
`);

export const LOGIN_HEADER = /^(authorization|cookie|x-registry-(auth|config))$/i;

/** As `PLAIN_FIELDS`, for stack files. */
export const STACK_FIELDS = setOf(`
  version name services networks volumes secrets configs include extends service file external template_driver
  build context dockerfile target cache_from network container_name hostname domainname user working_dir restart
  depends_on condition required links external_links ports published protocol mode host_ip app_protocol expose
  network_mode aliases ipv4_address ipv6_address driver attachable internal enable_ipv6 ipam config subnet gateway
  ip_range type source read_only consistency bind propagation create_host_path volume nocopy subpath tmpfs size uid gid
  env_file path deploy replicas endpoint_mode placement constraints preferences spread max_replicas_per_node
  resources limits reservations cpus memory pids generic_resources discrete_resource_spec kind value devices
  capabilities count restart_policy delay max_attempts window update_config rollback_config parallelism
  failure_action monitor max_failure_ratio order healthcheck interval timeout retries start_period start_interval
  disable logging stop_grace_period stop_signal init tty stdin_open privileged cap_add cap_drop security_opt dns
  dns_search extra_hosts ulimits soft hard nofile nproc memlock core stack shm_size pid ipc isolation platform profiles
  pull_policy mem_limit mem_reservation memswap_limit cpu_shares cpuset oom_score_adj group_add volumes_from scale
  userns_mode cgroup_parent mac_address
`);

/**
 * The product prints these itself, beside the words of built-in commands. A value that is one of them is replaced in its
 * own place only, since gaps all over a report would both garble it and give the value away.
 */
export const PRINTED_WORDS = setOf(`
  active always application available cache check client cluster complete connection container database default
  error failed failure false global health healthy ingress leader local localhost manager message network overlay
  pending ready reason replica replicated request running server service shutdown start starting state status store
  swarm tasks worker while
`);
