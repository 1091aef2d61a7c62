import { useGet, useList, type Schema } from '../../api';
import { formatBytes, formatDuration, Loaded, Notice, plural } from '../../ui';
import { observedInstances } from './observed';

const MAX_VOLUMES_SHOWN = 8;

export function backupAge({ loss_seconds }: { loss_seconds: number | null }): string {
  return loss_seconds === null ? 'never backed up' : `backed up ${formatDuration(loss_seconds)} ago`;
}

/** Summarizes the workloads and the data that depend on a node. */
export function NodeImpact({ node }: { node: Schema<'Node'> }) {
  const impact = useGet('/v1/nodes/{node_id}/impact', { node_id: node.id });
  const vms = useList('/v1/vms', {}, { query: { node_id: node.id } });
  const others = useList('/v1/nodes', {}).data?.filter(
    ({ id, state, health }) => id !== node.id && state === 'active' && health === 'online',
  );
  return (
    <Loaded query={{ data: vms.data && impact.data, error: impact.error ?? vms.error }}>
      {({ volumes }) => (
        <Notice tone={volumes.length > 0 || others?.length === 0 ? 'warn' : 'info'}>
          <p>
            {`The node last reported ${plural(observedInstances(node).length, 'instance')}. `}
            {`It stores ${plural(volumes.length, 'volume')} and the disks of ${plural(vms.data?.length ?? 0, 'VM')}.`}
          </p>
          {others?.length === 0 && <p>No other node is active and online, so nothing can move.</p>}
          {volumes.slice(0, MAX_VOLUMES_SHOWN).map((volume) => (
            <p
              key={volume.volume_id}
            >{`Volume ${volume.name}: ${formatBytes(volume.size_bytes)}, ${backupAge(volume)}`}</p>
          ))}
          {volumes.length > MAX_VOLUMES_SHOWN && <p>{`and ${volumes.length - MAX_VOLUMES_SHOWN} more`}</p>}
        </Notice>
      )}
    </Loaded>
  );
}
