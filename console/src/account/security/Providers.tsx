import { send, useList, type Schema } from '../../api';
import { Action, Empty, Page, Section, Status, Table } from '../../ui';

export default function Providers() {
  return (
    <Page title="Single sign-on" actions={<EditProvider />}>
      <Table
        label="Providers"
        rows={useList('/v1/sso-providers', {})}
        rowKey={({ id }) => id}
        columns={[
          { header: 'Name', cell: ({ name }) => name },
          { header: 'Issuer', cell: ({ issuer }) => issuer },
          { header: 'Redirect URI', cell: ({ redirect_uri }) => redirect_uri },
          {
            header: '',
            cell: (provider) => (
              <div class="row end">
                <EditProvider provider={provider} />
                <Action
                  small
                  danger
                  label="Delete"
                  confirm={provider.name}
                  run={(_, key) =>
                    send('delete', '/v1/sso-providers/{sso_provider_id}', { sso_provider_id: provider.id }, { key })
                  }
                />
              </div>
            ),
          },
        ]}
        empty={
          <Empty icon="key" title="No providers">
            Let users sign in at an OpenID Connect provider.
          </Empty>
        }
      />
      <Section title="Linked users">
        <Table
          label="Linked users"
          rows={useList('/v1/sso-identities', {})}
          rowKey={({ id }) => id}
          search={({ email }) => email}
          columns={[
            { header: 'Email', cell: ({ email }) => email },
            { header: 'Provider', cell: ({ provider }) => provider },
            { header: 'Status', cell: ({ status }) => <Status value={status} /> },
            { header: 'Reason', cell: ({ reason }) => reason },
            {
              header: '',
              cell: ({ id, email }) => (
                <Action
                  small
                  danger
                  label="Unlink"
                  description="The user loses their sessions and the roles of their groups."
                  confirm={email}
                  run={(_, key) =>
                    send('delete', '/v1/sso-identities/{sso_identity_id}', { sso_identity_id: id }, { key })
                  }
                />
              ),
            },
          ]}
        />
      </Section>
    </Page>
  );
}

function EditProvider({ provider }: { provider?: Schema<'SsoProvider'> }) {
  const current = provider?.settings;
  const exists = provider !== undefined;
  return (
    <Action
      label={exists ? 'Edit' : 'Add provider'}
      submitLabel="Save"
      small={exists}
      variant={exists ? undefined : 'primary'}
      fields={{
        name: { label: 'Name', required: true, hidden: exists, initial: provider?.name, codes: ['name_taken'] },
        issuer: { label: 'Issuer URL', required: true, hidden: exists },
        client_id: { label: 'Client ID', required: true, initial: current?.client_id },
        client_secret: { label: 'Client secret', type: 'password', autocomplete: 'off', required: !exists },
        console_url: { label: 'Console URL', required: true, initial: current?.console_url ?? location.origin },
        scopes: {
          label: 'Scopes',
          initial: current?.scopes?.join(' '),
          placeholder: 'openid email profile offline_access',
        },
        groups_claim: { label: 'Groups claim', initial: current?.groups_claim, placeholder: 'groups' },
        ca_pem: { label: 'Private CA (PEM)', type: 'textarea', rows: 3, initial: current?.ca_pem ?? '' },
        trust_email: {
          label: 'Accept addresses without email_verified',
          type: 'checkbox',
          initial: current?.trust_email,
        },
        trust_second_factor: {
          label: 'The provider always requires a second factor',
          type: 'checkbox',
          initial: current?.trust_second_factor,
        },
      }}
      preview={({ name, console_url }) => <p>{`Redirect URI: ${console_url}/sso/${name}`}</p>}
      run={({ name, issuer, client_secret, scopes, ca_pem, ...rest }) => {
        const settings = { ...current, ...rest, scopes: scopes.match(/\S+/g) ?? [], ca_pem: ca_pem || undefined };
        return provider
          ? send(
              'patch',
              '/v1/sso-providers/{sso_provider_id}',
              { sso_provider_id: provider.id },
              { body: { client_secret: client_secret || undefined, settings } },
            )
          : send('post', '/v1/sso-providers', {}, { body: { name, issuer, client_secret, settings } });
      }}
    />
  );
}
