import { send, useList } from '../../api';
import { Action, Command, Empty, Page, Status, Table, Time } from '../../ui';
import { OneTimeSecret } from '../OneTimeSecret';
import { scopeFlags, Scopes, useResources, useScopes } from './grants';
import { RevokeToken } from './RevokeToken';

const DAY_MS = 86_400_000;

/** Keeps the longest lifetime within the server's limit when the browser's clock is ahead. */
const CLOCK_MARGIN_MS = 300_000;

export default function Tokens() {
  const { data, error } = useList('/v1/auth/tokens', {});
  const resources = useResources();
  return (
    <Page title="Tokens" description="Personal tokens act as you, limited to their scopes." actions={<CreateToken />}>
      <Table
        label="Tokens"
        rows={{ data: data?.filter(({ kind }) => kind === 'personal'), error }}
        rowKey={(token) => token.id}
        search={(token) => token.name}
        columns={[
          { header: 'Name', sort: (token) => token.name, cell: (token) => token.name },
          { header: 'Scopes', cell: (token) => <Scopes scopes={token.scopes} /> },
          { header: 'Restricted to', cell: ({ resource }) => (resource ? resources.label(resource) : '–') },
          { header: 'Created', sort: (token) => token.created_at, cell: (token) => <Time value={token.created_at} /> },
          {
            header: 'Expires',
            sort: (token) => token.expires_at,
            cell: ({ expires_at }) =>
              Date.parse(expires_at) < Date.now() ? <Status value="expired" /> : <Time value={expires_at} />,
          },
          { header: '', cell: ({ id, name }) => <RevokeToken id={id} title={`Revoke token ${name}`} /> },
        ]}
        empty={
          <Empty icon="key" title="No tokens" command={['vt', 'auth', 'tokens', 'create', 'NAME']}>
            Create a token for a script. For CI, use a service principal.
          </Empty>
        }
      />
    </Page>
  );
}

function CreateToken() {
  const scopes = useScopes('token');
  const resources = useResources();
  return (
    <Action
      label="Create token"
      variant="primary"
      icon="plus"
      wide
      fields={{
        name: { label: 'Name', required: true, codes: ['name_taken'] },
        scopes: { label: 'Scopes', type: 'checkboxes', options: scopes },
        resource: {
          label: 'Restrict to',
          type: 'select',
          options: [{ value: '', label: 'No restriction' }, ...resources.options],
        },
        days: {
          label: 'Lifetime in days',
          type: 'number',
          required: true,
          initial: '30',
          min: 1,
          max: 90,
          path: '/expires_at',
        },
      }}
      command={({ name, scopes, resource, days }) => [
        'vt',
        'auth',
        'tokens',
        'create',
        name || 'NAME',
        scopeFlags(scopes),
        resource && ['--resource', resource],
        '--expires',
        `${days}d`,
      ]}
      run={({ name, scopes, resource, days }, key) => {
        const expires_at = new Date(Date.now() + Number(days) * DAY_MS - CLOCK_MARGIN_MS).toISOString();
        return send(
          'post',
          '/v1/auth/tokens',
          {},
          { body: { name, scopes, resource: resource || null, expires_at }, key },
        );
      }}
      result={({ secret }) => (
        <>
          <OneTimeSecret name="token" secret={secret}>
            Store the token in a safe place. The following command prompts for it.
          </OneTimeSecret>
          <Command words={['vt', 'auth', 'login', '--token', '--server', location.origin]} />
        </>
      )}
    />
  );
}
