import { send } from '../api';
import { Action, capitalize, formatBytes, KeyValues, Notice, Section, Status, Time } from '../ui';
import { DATABASE, useTarget } from './actions';
import type { DatabaseProps } from './parts';

export function Standby({ database }: DatabaseProps) {
  const { standby } = database;
  if (!standby)
    return (
      <Section title="Standby" actions={<Add database={database} />}>
        <p class="muted">Without a standby, the database is unavailable while its node is.</p>
      </Section>
    );
  return (
    <Section
      title="Standby"
      actions={
        <>
          <Switchover database={database} />
          <Remove database={database} />
        </>
      }
    >
      {standby.detail && <Notice tone="warn">{capitalize(standby.detail)}</Notice>}
      <KeyValues
        items={{
          Status: <Status value={standby.status} tone={standby.status === 'in_sync' ? 'good' : 'info'} />,
          Node: standby.node,
          Region: standby.region,
          Lag: standby.lag_bytes !== undefined && formatBytes(standby.lag_bytes),
          'Last in sync': standby.in_sync_until && <Time absolute value={standby.in_sync_until} />,
        }}
      />
    </Section>
  );
}

function Add({ database }: DatabaseProps) {
  const { path, words } = useTarget(database);
  return (
    <Action
      label="Add standby"
      needs="developer"
      description="A second server of the same size stores every commit on another node, and takes over automatically."
      command={() => ['vt', 'postgres', 'standby', 'add', words]}
      run={(_, key) => send('put', `${DATABASE}/standby`, path, { key })}
    />
  );
}

function Remove({ database }: DatabaseProps) {
  const { path, words } = useTarget(database);
  return (
    <Action
      label="Remove standby"
      needs="developer"
      confirm={database.name}
      description="The database then has no automatic failover."
      command={() => ['vt', 'postgres', 'standby', 'remove', words]}
      run={(_, key) => send('delete', `${DATABASE}/standby`, path, { key })}
    />
  );
}

function Switchover({ database }: DatabaseProps) {
  const { path, words } = useTarget(database);
  return (
    <Action
      label="Switch over"
      needs="developer"
      description="The standby becomes the primary. Clients must reconnect, and the old primary then copies the data again."
      fields={{
        force: { label: 'If the standby is behind, lose the commits since it was last in sync', type: 'checkbox' },
      }}
      command={({ force }) => ['vt', 'postgres', 'switchover', words, force && '--force']}
      run={(body, key) => send('post', `${DATABASE}/switchover`, path, { body, key })}
    />
  );
}
