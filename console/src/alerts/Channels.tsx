import { OneTimeSecret } from '../account/OneTimeSecret';
import { send, useList, type Schema } from '../api';
import { Action, capitalize, Empty, Notice, Section, Status, Table, Time } from '../ui';
import { CLUSTER, type Audience } from './audience';
import { commandFlags, hiddenFields, requestBody, settingsFields } from './channelForm';

type Channel = Schema<'AlertChannel'>;

const TYPES = { webhook: 'Webhook', slack: 'Slack', email: 'E-mail', heartbeat: 'Heartbeat' };
const COMMAND = ['vt', 'alerts', 'channels'];

export function Channels({ audience }: { audience: Audience }) {
  return (
    <Section title="Channels">
      <Table
        label="Channels"
        rows={useList(`${audience.base}/alert-channels` as const, audience.path)}
        rowKey={({ id }) => id}
        columns={[
          { header: 'Name', cell: ({ name }) => name, sort: ({ name }) => name },
          {
            header: 'Type',
            cell: ({ type, min_severity }) => TYPES[type] + (min_severity === 'error' ? ', only errors' : ''),
          },
          { header: 'Destination', cell: ({ email, host }) => email?.to.join(', ') ?? host },
          { header: 'Last attempt', cell: (channel) => <LastAttempt channel={channel} /> },
          { header: '', cell: (channel) => <Actions audience={audience} channel={channel} /> },
        ]}
        empty={
          <Empty
            icon="alert"
            title="No channels"
            command={[COMMAND, 'create', 'NAME', '--type', 'slack', audience.flags]}
          >
            These alerts are not sent anywhere until you create a channel.
          </Empty>
        }
      />
    </Section>
  );
}

function LastAttempt({ channel: { health } }: { channel: Channel }) {
  if (!health) return <span class="muted">None yet</span>;
  const { at, error } = health.last_attempt;
  return (
    <div>
      {error ? <Status value="failed" /> : <Status value="accepted" tone="good" />} <Time value={at} />
      {error && <div class="muted">{error}</div>}
    </div>
  );
}

// Creating and editing send no idempotency key, because the server would store a hash of the secret with it.
export function CreateChannel({ audience }: { audience: Audience }) {
  const options = Object.entries(TYPES)
    .filter(([value]) => value !== 'heartbeat' || audience === CLUSTER)
    .map(([value, label]) => ({ value, label }));
  return (
    <Action
      label="Create channel"
      variant="primary"
      icon="plus"
      needs={audience.needs}
      fields={{
        name: { label: 'Name', required: true, codes: ['name_taken'] },
        type: { label: 'Type', type: 'select', options },
        ...settingsFields(),
      }}
      hide={({ type }) => hiddenFields(type)}
      command={(values) => [
        COMMAND,
        'create',
        values.name || 'NAME',
        '--type',
        values.type,
        commandFlags(values.type, values),
        audience.flags,
      ]}
      run={(values) =>
        send('post', `${audience.base}/alert-channels` as const, audience.path, {
          body: { name: values.name, type: values.type as Channel['type'], ...requestBody(values.type, values) },
        })
      }
      result={({ secret }, { type, name }) =>
        type === 'webhook' ? (
          <OneTimeSecret name="signing secret" secret={secret ?? null}>
            The receiver verifies the signature of each request with this secret.
          </OneTimeSecret>
        ) : (
          <p>{`Created the channel ${name}. Use its Test button to check that messages arrive.`}</p>
        )
      }
    />
  );
}

function Actions({ audience, channel }: { audience: Audience; channel: Channel }) {
  const { name, type } = channel;
  const { needs, flags } = audience;
  const template = `${audience.base}/alert-channels/{alert_channel_id}` as const;
  const path = { ...audience.path, alert_channel_id: channel.id };
  return (
    <>
      <Action
        small
        label="Test"
        title={`Test ${name}`}
        submitLabel="Send test message"
        needs={needs}
        command={() => [COMMAND, 'test', name, flags]}
        run={() => send('post', `${template}/test` as const, path)}
        result={({ resource }) =>
          resource?.status === 'delivered' ? (
            <Notice tone="good">{`${channel.host} accepted the test message.`}</Notice>
          ) : (
            <Notice tone="bad">
              {capitalize(`the test message was not delivered: ${resource?.attempts.at(-1)?.error ?? 'no result'}`)}
            </Notice>
          )
        }
      />
      <Action
        small
        label="Edit"
        title={`Edit ${name}`}
        submitLabel="Save"
        needs={needs}
        fields={settingsFields(channel)}
        hide={() => hiddenFields(type)}
        command={(values) => [COMMAND, 'update', name, commandFlags(type, values), flags]}
        run={(values) => send('patch', template, path, { body: requestBody(type, values) })}
      />
      <Action
        small
        label="Delete"
        title={`Delete ${name}`}
        description="Its pending notifications are not sent."
        needs={needs}
        confirm={name}
        command={() => [COMMAND, 'delete', name, flags]}
        run={(_, key) => send('delete', template, path, { key })}
      />
    </>
  );
}
