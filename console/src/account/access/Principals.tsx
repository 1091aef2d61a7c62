import { send, useList, useOrg, type Schema } from '../../api';
import { Action, Copyable, Empty, Page, Table, Time } from '../../ui';
import { OneTimeSecret } from '../OneTimeSecret';
import { scopeFlags, Scopes, useResources, useScopes } from './grants';
import { TrustRules } from './TrustRules';

type Principal = Schema<'ServicePrincipal'>;

function useGrantFields() {
  const { org_id } = useOrg();
  const scopes = useScopes('principal');
  const { options, label } = useResources();
  const fields = (current?: Principal) => {
    const resource = current?.resource ?? org_id;
    return {
      scopes: { label: 'Scopes', type: 'checkboxes', options: scopes, initial: current?.scopes },
      resource: {
        label: 'Restrict to',
        type: 'select',
        initial: resource,
        options: options.some(({ value }) => value === resource) ? options : [...options, resource],
      },
    } as const;
  };
  return { fields, label: (principal: Principal) => label(principal.resource ?? org_id) };
}

type GrantFields = ReturnType<ReturnType<typeof useGrantFields>['fields']>;

export default function Principals() {
  const { org_id, name: org } = useOrg();
  const grants = useGrantFields();
  const create = (
    <Action
      label="Create service principal"
      variant="primary"
      icon="plus"
      needs="admin"
      wide
      fields={{ name: { label: 'Name', required: true, codes: ['name_taken'] }, ...grants.fields() }}
      command={({ name, scopes, resource }) => [
        'vt',
        'orgs',
        'service-principals',
        'create',
        name || 'NAME',
        scopeFlags(scopes),
        '--resource',
        resource,
        '--org',
        org,
      ]}
      run={(body, key) => send('post', '/v1/orgs/{org_id}/service-principals', { org_id }, { body, key })}
      result={(created) => <Credentials {...created} />}
    />
  );
  return (
    <Page
      title="Service principals"
      description="Identities for CI and other programs. They belong to the org, not to a user."
      actions={create}
    >
      <Table
        label="Service principals"
        rows={useList('/v1/orgs/{org_id}/service-principals', { org_id })}
        rowKey={(principal) => principal.id}
        search={(principal) => `${principal.name} ${principal.client_id}`}
        columns={[
          {
            header: 'Name',
            sort: ({ name }) => name,
            cell: ({ name, client_id }) => (
              <>
                {name}
                <div class="mono muted">{client_id}</div>
              </>
            ),
          },
          { header: 'Scopes', cell: ({ scopes }) => <Scopes scopes={scopes} /> },
          { header: 'Restricted to', cell: grants.label },
          {
            header: 'Created',
            sort: ({ created_at }) => created_at,
            cell: ({ created_at }) => <Time value={created_at} />,
          },
          { header: '', cell: (principal) => <Actions principal={principal} fields={grants.fields(principal)} /> },
        ]}
        empty={
          <Empty
            icon="key"
            title="No service principals"
            command={['vt', 'orgs', 'service-principals', 'create', 'NAME', '--scope', 'deploys:write', '--org', org]}
          >
            Create one for each pipeline, with only the scopes that it needs.
          </Empty>
        }
      />
      <TrustRules />
    </Page>
  );
}

function Actions({ principal, fields }: { principal: Principal; fields: GrantFields }) {
  const { org_id, name: org } = useOrg();
  const { name } = principal;
  const path = { org_id, principal_id: principal.id };
  return (
    <>
      <Action
        small
        wide
        label="Edit"
        title={`Edit ${name}`}
        submitLabel="Save"
        description="Tokens that were already issued are restricted immediately."
        needs="admin"
        fields={fields}
        command={({ scopes, resource }) => [
          'vt',
          'orgs',
          'service-principals',
          'update',
          name,
          scopeFlags(scopes),
          '--resource',
          resource,
          '--org',
          org,
        ]}
        run={(body, key) => send('patch', '/v1/orgs/{org_id}/service-principals/{principal_id}', path, { body, key })}
      />
      <Action
        small
        label="Rotate secret"
        title={`Rotate the secret of ${name}`}
        needs="admin"
        fields={{
          hours: {
            label: 'Overlap in hours',
            hint: 'How long the previous secret stays valid.',
            type: 'number',
            required: true,
            initial: '1',
            min: 0,
            max: 24,
            path: '/overlap_seconds',
          },
        }}
        command={({ hours }) => [
          'vt',
          'orgs',
          'service-principals',
          'rotate',
          name,
          '--overlap',
          `${hours}h`,
          '--org',
          org,
        ]}
        run={({ hours }, key) =>
          send('post', '/v1/orgs/{org_id}/service-principals/{principal_id}/rotate', path, {
            body: { overlap_seconds: Number(hours) * 3600 },
            key,
          })
        }
        result={(rotated) => <Credentials {...rotated} />}
      />
      <Action
        small
        label="Delete"
        title={`Delete ${name}`}
        description="Its secret and its tokens stop working immediately."
        needs="admin"
        confirm={name}
        command={() => ['vt', 'orgs', 'service-principals', 'delete', name, '--org', org]}
        run={(_, key) => send('delete', '/v1/orgs/{org_id}/service-principals/{principal_id}', path, { key })}
      />
    </>
  );
}

function Credentials({ resource, secret }: { resource: Principal | null; secret: string | null }) {
  return (
    <>
      <p>Client ID</p>
      <Copyable text={resource?.client_id ?? ''} label="Copy client ID" />
      <OneTimeSecret name="client secret" secret={secret}>
        Client secret
      </OneTimeSecret>
    </>
  );
}
