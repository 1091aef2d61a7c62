// Reads the latest heartbeat of a node or an edge, which the API passes through without a schema.
import type { Schema } from '../../api';
import { isRecord } from '../../lib/guards';

/** The default interval between heartbeats, which produce no events. */
export const HEARTBEAT_MS = 5000;

interface Machine {
  observed?: Record<string, unknown>;
}

export interface ObservedInstance {
  id: string;
  phase: string;
  memoryBytes: number | undefined;
  uptimeSeconds: number | undefined;
}

const number = (value: unknown) => (typeof value === 'number' ? value : undefined);
const array = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

export function observedInstances({ observed }: Machine): ObservedInstance[] {
  return array(observed?.instances)
    .filter(isRecord)
    .map((instance) => {
      const uptime = number(instance.uptime_ms);
      return {
        id: String(instance.instance_id),
        phase: String(instance.phase),
        memoryBytes: number(instance.memory_bytes),
        uptimeSeconds: uptime && uptime / 1000,
      };
    });
}

/** Whether the node has stopped reporting, so that its latest heartbeat may be out of date. */
export function isSilent({ health }: Pick<Schema<'Node'>, 'health'>): boolean {
  return health === 'suspect' || health === 'offline';
}

/** Returns the memory in use on the whole machine, which is also what its usage history records. */
export function usedMemory({ observed }: Machine): number | undefined {
  return isRecord(observed?.host) ? number(observed.host.memory_bytes) : undefined;
}

/** Returns the problems that the machine reports, each as its code and its detail. */
export function observedConditions({ observed }: Machine): [string, string][] {
  return Object.entries(isRecord(observed?.conditions) ? observed.conditions : {}).map(([code, detail]) => [
    code,
    typeof detail === 'string' ? detail : JSON.stringify(detail),
  ]);
}

export function observedTraffic({ observed }: Machine) {
  return { connections: number(observed?.open_connections), ports: array(observed?.ports).map(String) };
}
