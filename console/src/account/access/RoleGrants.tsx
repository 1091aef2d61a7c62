import { send, useEnvironments, useList, useOrg } from '../../api';
import { Action, Empty, Section, Table, Tag } from '../../ui';

const GRANTS = '/v1/orgs/{org_id}/grants';

export function RoleGrants() {
  const { org_id, name: org } = useOrg();
  return (
    <Section
      title="Grants"
      description="A grant gives a user a role on one project, app, environment or site. The user need not be a member."
      actions={<CreateGrant />}
    >
      <Table
        label="Grants"
        rows={useList(GRANTS, { org_id })}
        rowKey={(grant) => grant.id}
        search={(grant) => `${grant.email} ${grant.role} ${grant.resource_path}`}
        columns={[
          { header: 'Email', sort: ({ email }) => email, cell: ({ email }) => email },
          { header: 'Role', sort: ({ role }) => role, cell: ({ role }) => <Tag>{role}</Tag> },
          { header: 'On', sort: (grant) => grant.resource_path, cell: (grant) => grant.resource_path },
          {
            header: '',
            cell: ({ id, email, role, resource_path, source }) =>
              source !== 'manual' ? (
                <span class="muted">From single sign-on</span>
              ) : (
                <Action
                  small
                  label="Revoke"
                  description={`${email} immediately loses the role ${role} on ${resource_path}.`}
                  needs="admin"
                  command={() => ['vt', 'orgs', 'grants', 'delete', id, '--org', org]}
                  run={(_, key) => send('delete', `${GRANTS}/{grant_id}`, { org_id, grant_id: id }, { key })}
                />
              ),
          },
        ]}
        empty={<Empty icon="users" title="No grants" />}
      />
    </Section>
  );
}

/** Returns the paths of the resources that a role can be granted on, by id. */
export function useGrantTargets(): Map<string, string> {
  const org = useOrg();
  const path = { org_id: org.org_id };
  const projects = useList('/v1/orgs/{org_id}/projects', path).data ?? [];
  const apps = useList('/v1/orgs/{org_id}/apps', path).data ?? [];
  const sites = useList('/v1/orgs/{org_id}/sites', path).data ?? [];
  const targets = new Map<string, string>();
  for (const project of projects) {
    targets.set(project.id, `project/${project.name}`);
    for (const app of apps) if (app.project_id === project.id) targets.set(app.id, `app/${project.name}/${app.name}`);
  }
  for (const { project, app, env } of useEnvironments(org).data ?? [])
    targets.set(env.id, `env/${project.name}/${app.name}/${env.name}`);
  for (const site of sites) targets.set(site.id, `site/${site.name}`);
  return targets.set(org.org_id, 'org');
}

function CreateGrant() {
  const { org_id, name: org } = useOrg();
  const targets = useGrantTargets();
  const custom = useList('/v1/orgs/{org_id}/roles', { org_id }).data ?? [];
  return (
    <Action
      label="Create grant"
      needs="admin"
      fields={{
        email: { label: 'Email', type: 'email', required: true },
        role: {
          label: 'Role',
          type: 'select',
          options: ['readonly', 'developer', 'admin', ...custom.map(({ name }) => name)],
        },
        resource: {
          label: 'Resource',
          type: 'select',
          required: true,
          options: [{ value: '', label: 'Choose…' }, ...[...targets].map(([value, label]) => ({ value, label }))],
        },
      }}
      command={({ email, role, resource }) => [
        'vt',
        'orgs',
        'grants',
        'create',
        email || 'EMAIL',
        ['--role', role, '--on', targets.get(resource) ?? 'RESOURCE', '--org', org],
      ]}
      run={(body, key) => send('post', GRANTS, { org_id }, { body, key })}
    />
  );
}
