import { useList, type Schema } from '../api';
import { humanize, Section, Status, Table, Time } from '../ui';
import type { Audience } from './audience';

type Notification = Schema<'AlertNotification'>;

const MAX_SHOWN = 50;

export function Deliveries({ audience }: { audience: Audience }) {
  const rows = useList(`${audience.base}/alert-notifications` as const, audience.path, {
    query: { order: 'desc' },
    max: MAX_SHOWN,
  });
  return (
    <Section title="Recent notifications">
      <Table
        label="Notifications"
        rows={rows}
        rowKey={({ id }) => id}
        search={({ channel_name, summary, status }) => `${channel_name} ${summary} ${status}`}
        columns={[
          {
            header: 'Status',
            cell: ({ status }) => <Status value={status} tone={status === 'delivered' ? 'good' : undefined} />,
          },
          { header: 'Channel', cell: ({ channel_name }) => channel_name },
          {
            header: 'Message',
            cell: ({ kind, summary }) => (kind === 'test' ? summary : `${humanize(kind)}: ${summary}`),
          },
          { header: 'Attempts', cell: (notification) => <Attempts notification={notification} /> },
        ]}
      />
    </Section>
  );
}

function Attempts({ notification: { attempts, retry_at } }: { notification: Notification }) {
  return (
    <div>
      {attempts.length === 0 && <span class="muted">None yet</span>}
      {attempts.map(({ at, error }, index) => (
        <div key={index}>
          <Time value={at} />: {error ?? 'accepted'}
        </div>
      ))}
      {retry_at && (
        <div class="muted">
          Next attempt <Time value={retry_at} />
        </div>
      )}
    </div>
  );
}
