import { send, useList, useOrg, type Schema } from '../../api';
import { Action, Empty, Section, Table } from '../../ui';
import { scopeFlags, Scopes } from './grants';

const ROLES = '/v1/orgs/{org_id}/roles';
const NOTE =
  'Every role can list projects, apps, environments and sites. A user who can deploy or run commands can also read secrets.';

function useFields(role?: Schema<'CustomRole'>) {
  const options = [...new Set([...(useOrg().scopes ?? []), ...(role?.scopes ?? [])])].filter(
    (scope) => scope !== 'orgs:admin',
  );
  return {
    description: { label: 'Description', initial: role?.description },
    scopes: { label: 'Scopes', type: 'checkboxes', options, initial: role?.scopes },
  } as const;
}

export function CustomRoles() {
  const { org_id, name: org } = useOrg();
  const create = (
    <Action
      label="Create role"
      description={NOTE}
      needs="admin"
      wide
      fields={{ name: { label: 'Name', required: true, codes: ['name_taken'] }, ...useFields() }}
      command={({ name, description, scopes }) => [
        'vt',
        'orgs',
        'roles',
        'create',
        name || 'NAME',
        scopeFlags(scopes),
        description && ['--description', description],
        ['--org', org],
      ]}
      run={(body, key) => send('post', ROLES, { org_id }, { body, key })}
    />
  );
  return (
    <Section title="Custom roles" description="A custom role is a named set of scopes for grants." actions={create}>
      <Table
        label="Custom roles"
        rows={useList(ROLES, { org_id })}
        rowKey={(role) => role.id}
        columns={[
          { header: 'Name', sort: ({ name }) => name, cell: ({ name }) => name },
          { header: 'Description', cell: ({ description }) => description },
          { header: 'Scopes', cell: ({ scopes }) => <Scopes scopes={scopes} /> },
          { header: '', cell: (role) => <RoleActions role={role} /> },
        ]}
        empty={<Empty icon="key" title="No custom roles" />}
      />
    </Section>
  );
}

const flagEach = (flag: string, scopes: string[], except: string[]) =>
  scopes.filter((scope) => !except.includes(scope)).map((scope) => [flag, scope]);

function RoleActions({ role }: { role: Schema<'CustomRole'> }) {
  const { org_id, name: org } = useOrg();
  const path = { org_id, role_id: role.id };
  return (
    <>
      <Action
        small
        wide
        label="Edit"
        title={`Edit role ${role.name}`}
        submitLabel="Save"
        description={NOTE}
        needs="admin"
        fields={useFields(role)}
        command={({ description, scopes }) => [
          'vt',
          'orgs',
          'roles',
          'update',
          role.name,
          flagEach('--add-scope', scopes, role.scopes),
          flagEach('--remove-scope', role.scopes, scopes),
          description !== role.description && ['--description', description],
          ['--org', org],
        ]}
        run={(body, key) => send('patch', `${ROLES}/{role_id}`, path, { body, key, ifMatch: role.resource_version })}
      />
      <Action
        small
        label="Delete"
        title={`Delete role ${role.name}`}
        needs="admin"
        confirm={role.name}
        command={() => ['vt', 'orgs', 'roles', 'delete', role.name, '--org', org]}
        run={(_, key) => send('delete', `${ROLES}/{role_id}`, path, { key })}
      />
    </>
  );
}
