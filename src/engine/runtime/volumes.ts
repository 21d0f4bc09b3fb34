/** One machine's volumes. They are local: another machine may have a different volume of the same name. */
import type { ObjectRef } from '../../protocol/events.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Volume } from './container.ts';
import type { RuntimeHost } from './runtime-host.ts';
import { remoteFolder, volumeKind } from './volume-options.ts';

/** The label that marks an anonymous volume. */
export const ANONYMOUS_VOLUME = 'com.docker.volume.anonymous';

export class VolumeStore {
  private readonly kernel: Kernel;
  private readonly machine: string;
  private readonly volumes: Map<string, Volume>;
  private readonly host: RuntimeHost;

  constructor(kernel: Kernel, machine: string, volumes: Map<string, Volume>, host: RuntimeHost) {
    this.kernel = kernel;
    this.machine = machine;
    this.volumes = volumes;
    this.host = host;
  }

  /**
   * Returns the named volume, creating an empty one if needed. `objects` are the objects it is created for. As in
   * dockerd 20.10, a create event is emitted even if it already exists.
   */
  ensure(
    name: string,
    wanted: Partial<Pick<Volume, 'labels' | 'options' | 'driver'>> = {},
    objects: readonly ObjectRef[] = [`machine:${this.machine}`],
  ): Volume {
    const known = this.volumes.get(name);
    if (known) {
      this.host.event({ type: 'volume', action: 'create', id: name, attributes: { driver: known.driver } });
      return known;
    }
    const { labels = {}, options = {}, driver = 'local' } = wanted;
    const folder = this.host.outside.ofVolume(driver, name);
    const volume: Volume = {
      name,
      createdAt: this.kernel.now,
      labels,
      options,
      driver,
      files: {},
      ...(folder && { folder }),
    };
    this.volumes.set(name, volume);
    this.kernel.emit('volume.created', this.machine, [this.ref(name), ...objects], {
      volume: name,
      empty: true,
      anonymous: ANONYMOUS_VOLUME in labels,
      ...(this.isShared(volume) && { shared: true }),
    });
    this.host.event({ type: 'volume', action: 'create', id: name, attributes: { driver: volume.driver } });
    return volume;
  }

  /** Returns true if a volume of this name and these options has the same files on every machine. */
  isShared(volume: Volume): boolean {
    const { outside } = this.host;
    const { driver, name, options } = volume;
    if (driver !== 'local' || volumeKind(volume) === 'plain') return outside.ofVolume(driver, name) !== null;
    if (volumeKind(volume) === 'bind') return outside.atHostPath(options.device ?? '') !== null;
    return volumeKind(volume) === 'nfs' || remoteFolder(options) !== null;
  }

  /** Returns a mount's volume, recreating it if it was removed. */
  get(name: string): Volume {
    return this.volumes.get(name) ?? this.ensure(name);
  }

  remove(name: string): void {
    const volume = this.volumes.get(name);
    if (!volume) return;
    this.volumes.delete(name);
    this.kernel.emit('volume.removed', this.machine, [this.ref(name), `machine:${this.machine}`], {
      volume: name,
    });
    this.host.event({ type: 'volume', action: 'destroy', id: name, attributes: { driver: volume.driver } });
  }

  /** The reference includes the machine, because volume names are unique only per machine. */
  private ref(name: string): `volume:${string}` {
    return `volume:${this.machine}/${name}`;
  }
}
