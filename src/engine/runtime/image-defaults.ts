/** Fills in the settings that a container inherits from its image. `moby: daemon/commit.go merge` */
import type { ContainerConfig, HealthCheck, Image } from './container.ts';
import { impliedHealthCheck } from './defined-health.ts';

export function withImageDefaults(config: ContainerConfig, image: Image): ContainerConfig {
  const labels = { ...image.labels, ...config.labels };
  return {
    ...config,
    user: config.user || (image.user ?? ''),
    stopSignal: config.stopSignal || (image.stopSignal ?? ''),
    labels,
    health: mergeHealthChecks(config.health, image.health ?? impliedHealthCheck(labels)),
  };
}

/** Each unset field is inherited separately. Returns null if no check is to run. */
function mergeHealthChecks(own: HealthCheck | null, inherited: HealthCheck | undefined): HealthCheck | null {
  const merged =
    own && inherited
      ? {
          test: own.test.length > 0 ? own.test : inherited.test,
          interval: own.interval || inherited.interval,
          timeout: own.timeout || inherited.timeout,
          startPeriod: own.startPeriod || inherited.startPeriod,
          startInterval: own.startInterval || inherited.startInterval,
          retries: own.retries || inherited.retries,
        }
      : (own ?? inherited);
  return merged && merged.test.length > 0 && merged.test[0] !== 'NONE' ? merged : null;
}
