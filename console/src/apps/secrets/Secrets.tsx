import { envFlags, send, useGet, useList, type Schema } from '../../api';
import { Action, Empty, formatBytes, Loaded, plural, Section, Table, Tag, Time } from '../../ui';
import { envPath, guarded, useSecrets, type EnvProps } from '../context';
import { ImportSecrets, NameChanges, RemoveSecret, RESTART_NOTE, SetSecret } from './actions';

const CAUSES = { set: 'Set', unset: 'Removed', import: 'Imported', confirm_none: 'Confirmed as empty' };
const MAX_VERSIONS = 200;

export function Secrets({ context }: EnvProps) {
  return (
    <Loaded query={useSecrets(context)}>
      {(bundle) => (
        <>
          <Section
            title="Secrets"
            description="Values are stored encrypted and are never shown."
            actions={
              <>
                <ImportSecrets context={context} bundle={bundle} />
                <SetSecret context={context} bundle={bundle} />
              </>
            }
          >
            <Table
              label="Secrets"
              rows={bundle.keys}
              rowKey={({ name }) => name}
              search={({ name }) => name}
              columns={[
                { header: 'Name', cell: ({ name }) => <span class="mono address">{name}</span> },
                { header: 'Size', cell: ({ size_bytes }) => (size_bytes === null ? '–' : formatBytes(size_bytes)) },
                {
                  header: '',
                  cell: ({ name }) => (
                    <>
                      <SetSecret small context={context} bundle={bundle} name={name} />
                      <RemoveSecret context={context} name={name} />
                    </>
                  ),
                },
              ]}
              empty={
                <Empty icon="key" title="No secrets" action={bundle.number === 0 && <ConfirmNone context={context} />}>
                  {bundle.number === 0
                    ? 'Before the first deploy, set the secrets or confirm that the app needs none.'
                    : 'Set a secret or import a .env file.'}
                </Empty>
              }
            />
          </Section>
          {bundle.number > 0 && <Versions context={context} current={bundle.number} />}
        </>
      )}
    </Loaded>
  );
}

function ConfirmNone({ context }: EnvProps) {
  return (
    <Action
      label="Confirm no secrets"
      needs={guarded(context)}
      description="Allows deploys without secrets. You can still set secrets later."
      command={() => ['vt', 'secrets', 'confirm', '--none', envFlags(context)]}
      run={(_, key) =>
        send('post', '/v1/orgs/{org_id}/envs/{env_id}/secrets/confirm-none', envPath(context), { body: {}, key })
      }
    />
  );
}

function Versions({ context, current }: EnvProps & { current: number }) {
  const versions = useList('/v1/orgs/{org_id}/envs/{env_id}/secrets/versions', envPath(context), {
    query: { order: 'desc' },
    max: MAX_VERSIONS,
  });
  const restore = ({ number, shredded }: Schema<'SecretVersion'>) => (
    <Action
      label="Restore"
      title={`Restore version ${number}`}
      small
      needs={guarded(context)}
      disabled={shredded && 'Its values have been erased'}
      description={RESTART_NOTE}
      preview={() => <VersionChanges context={context} from={current} to={number} />}
      command={() => ['vt', 'secrets', 'rollback', '--to', String(number), envFlags(context)]}
      run={(_, key) =>
        send('post', '/v1/orgs/{org_id}/envs/{env_id}/secrets/rollback', envPath(context), { body: { number }, key })
      }
    />
  );
  return (
    <Section title="Versions">
      <Table
        label="Versions"
        rows={versions}
        rowKey={(version) => version.id}
        columns={[
          { header: 'Version', cell: (version) => version.number },
          { header: 'Change', cell: (version) => CAUSES[version.cause] },
          {
            header: 'Contents',
            cell: ({ keys }) => <span title={keys.join(', ')}>{plural(keys.length, 'secret')}</span>,
          },
          { header: 'Created', cell: (version) => <Time value={version.created_at} /> },
          { header: '', cell: (version) => (version.number === current ? <Tag>Current</Tag> : restore(version)) },
        ]}
      />
    </Section>
  );
}

function VersionChanges({ context, from, to }: EnvProps & { from: number; to: number }) {
  const diff = useGet('/v1/orgs/{org_id}/envs/{env_id}/secrets/diff', envPath(context), {
    query: { from, to },
    poll: false,
  });
  return <Loaded query={diff}>{(changes) => <NameChanges {...changes} />}</Loaded>;
}
