import { useGet, type Schema } from '../../api';
import {
  capitalize,
  Command,
  Empty,
  formatDuration,
  KeyValues,
  Loaded,
  Notice,
  plural,
  Section,
  Status,
  Time,
} from '../../ui';
import { HEARTBEAT_MS } from '../fleet/observed';

const TONES = { off: 'neutral', starting: 'info', current: 'good', behind: 'bad' } as const;

export function ContinuousBackup() {
  return (
    <Section
      title="Continuous backup"
      description="The leader copies the control plane and the built-in registry's images to the backup store."
    >
      <Loaded query={useGet('/v1/cluster/continuous-backup', {}, { poll: HEARTBEAT_MS })}>
        {(status) =>
          status.state === 'off' ? (
            <Empty icon="shield" title="No backup store is configured">
              Set one up under Backups, so that the cluster can be restored after the loss of all servers.
            </Empty>
          ) : (
            <Details status={status} />
          )
        }
      </Loaded>
    </Section>
  );
}

function Details({ status }: { status: Schema<'ContinuousBackupStatus'> }) {
  return (
    <>
      {status.error && <Notice tone="bad">{capitalize(status.error)}</Notice>}
      {status.blobs_unavailable > 0 && (
        <Notice tone="warn">
          {`${plural(status.blobs_unavailable, 'image blob')} cannot be read from any server. Push the affected images again.`}
        </Notice>
      )}
      <div class="columns">
        <KeyValues
          items={{
            State: <Status value={status.state} tone={TONES[status.state]} />,
            Store: status.store,
            'Behind by': formatDuration(status.lag_seconds),
            'Last upload': <Time value={status.stored_at} />,
          }}
        />
        <KeyValues
          items={{
            'Last stored event': status.last_event_id.toLocaleString('en'),
            'Latest event': status.head_event_id.toLocaleString('en'),
            'Last full backup': <Time value={status.full_at} />,
            'Segments since': status.segments,
            'Image blobs queued': status.blobs_queued,
          }}
        />
      </div>
      <Command words={['vt', 'cluster', 'backups', 'status']} />
    </>
  );
}
