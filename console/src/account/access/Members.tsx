import { orgHref, send, useGet, useList, useOrg, useSession, type Schema } from '../../api';
import { Action, Button, Loaded, Page, Section, Table, Tag, Time } from '../../ui';
import { CustomRoles } from './CustomRoles';
import { InviteUser } from './Invite';
import { RoleGrants } from './RoleGrants';
import { parseRole, roleField } from './roles';

export default function Members() {
  const { caller } = useSession();
  const { org_id, name: org } = useOrg();
  const actions = (
    <>
      <Button href={orgHref({ name: org }, '/members/review')}>Review access</Button>
      <Action
        label="Add member"
        description="Adds a user by email address. A person without an account also needs an invitation from a cluster operator."
        variant={caller.operator ? undefined : 'primary'}
        needs="admin"
        fields={{ email: { label: 'Email', type: 'email', required: true, codes: ['name_taken'] }, role: roleField() }}
        command={({ email, role }) => ['vt', 'orgs', 'members', 'add', email || 'EMAIL', '--role', role, '--org', org]}
        run={({ email, role }, key) =>
          send('post', '/v1/orgs/{org_id}/members', { org_id }, { body: { email, role: parseRole(role) }, key })
        }
      />
      {caller.operator && <InviteUser initialOrg={org} />}
    </>
  );
  return (
    <Page title="Members" description={`The users who have access to ${org}.`} actions={actions}>
      <Table
        label="Members"
        rows={useList('/v1/orgs/{org_id}/members', { org_id })}
        rowKey={(member) => member.id}
        search={(member) => `${member.email} ${member.role}`}
        columns={[
          {
            header: 'Email',
            sort: ({ email }) => email,
            cell: ({ email }) => (
              <>
                {email} {email === caller.email && <Tag>You</Tag>}
              </>
            ),
          },
          { header: 'Role', sort: ({ role }) => role, cell: ({ role }) => <Tag>{role}</Tag> },
          {
            header: 'Added',
            sort: (member) => member.created_at,
            cell: (member) => <Time value={member.created_at} />,
          },
          { header: '', cell: (member) => <MemberActions member={member} /> },
        ]}
      />
      <RoleGrants />
      <CustomRoles />
      <ShellAccess />
    </Page>
  );
}

function MemberActions({ member }: { member: Schema<'Member'> }) {
  const { org_id, name: org } = useOrg();
  const path = { org_id, member_id: member.id };
  const needs = member.role === 'owner' ? 'owner' : 'admin';
  return (
    <>
      <Action
        small
        label="Change role"
        title={`Change the role of ${member.email}`}
        needs={needs}
        fields={{ role: roleField(member.role) }}
        command={({ role }) => ['vt', 'orgs', 'members', 'update', member.email, '--role', role, '--org', org]}
        run={({ role }, key) =>
          send('patch', '/v1/orgs/{org_id}/members/{member_id}', path, {
            body: { role: parseRole(role) },
            key,
            ifMatch: member.resource_version,
          })
        }
      />
      <Action
        small
        label="Remove"
        title={`Remove ${member.email}`}
        description={`The user loses access to ${org} immediately, including their grants.`}
        needs={needs}
        confirm={member.email}
        command={() => ['vt', 'orgs', 'members', 'remove', member.email, '--org', org]}
        run={(_, key) => send('delete', '/v1/orgs/{org_id}/members/{member_id}', path, { key })}
      />
    </>
  );
}

function ShellAccess() {
  const { org_id } = useOrg();
  return (
    <Loaded query={useGet('/v1/orgs/{org_id}', { org_id })}>
      {({ developers_may_exec: allowed }) => {
        const body = { developers_may_exec: !allowed };
        return (
          <Section
            title="Shell access"
            description={`${allowed ? 'Developers, admins and owners' : 'Only admins and owners'} can open a shell in an instance.`}
            actions={
              <Action
                label={allowed ? 'Deny to developers' : 'Allow for developers'}
                description="A shell can read the secrets of its instance."
                needs="admin"
                command={() => ['vt', 'api', 'PATCH', `/v1/orgs/${org_id}`, '--data', JSON.stringify(body)]}
                run={(_, key) => send('patch', '/v1/orgs/{org_id}', { org_id }, { body, key })}
              />
            }
          />
        );
      }}
    </Loaded>
  );
}
