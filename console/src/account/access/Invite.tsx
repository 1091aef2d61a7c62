import { send, useSession } from '../../api';
import { Action, Command, ErrorNotice, Notice } from '../../ui';
import { OneTimeSecret } from '../OneTimeSecret';
import { parseRole, roleField } from './roles';

export function InvitationLink({ email, code }: { email: string; code: string | null }) {
  return (
    <OneTimeSecret name="invitation link" secret={code && `${location.origin}/invite#${code}`}>
      Send this link to <strong>{email}</strong>. It lets them choose a password, works once, and expires in 7 days.
    </OneTimeSecret>
  );
}

/** Creates a user and optionally adds them to an org that the operator administers. */
export function InviteUser({ initialOrg }: { initialOrg?: string }) {
  const orgs = useSession().caller.orgs.filter(({ role }) => role === 'admin' || role === 'owner');
  return (
    <Action
      label="Invite user"
      submitLabel="Create invitation"
      variant="primary"
      icon="plus"
      fields={{
        email: { label: 'Email', type: 'email', required: true, codes: ['name_taken'] },
        display_name: { label: 'Name' },
        org: {
          label: 'Org',
          type: 'select',
          initial: orgs.find(({ name }) => name === initialOrg)?.name,
          options: [{ value: '', label: 'None' }, ...orgs.map(({ name }) => name)],
        },
        role: roleField(),
        operator: {
          label: 'Cluster operator',
          type: 'checkbox',
          hint: 'Operators manage nodes, VMs, users and the configuration.',
        },
      }}
      hide={({ org }) => [!org && 'role']}
      preview={({ email, display_name, operator, org, role }) => (
        <div class="stack tight">
          <Command
            words={[
              'vt',
              'users',
              'create',
              email || 'EMAIL',
              display_name && ['--name', display_name],
              operator && '--operator',
            ]}
          />
          {org && <Command words={['vt', 'orgs', 'members', 'add', email || 'EMAIL', '--role', role, '--org', org]} />}
        </div>
      )}
      run={async ({ email, display_name, operator, org, role }, key) => {
        const { secret } = await send(
          'post',
          '/v1/users',
          {},
          { body: { email, display_name: display_name || null, operator }, key },
        );
        const org_id = orgs.find(({ name }) => name === org)?.org_id;
        try {
          const body = { email, role: parseRole(role) };
          if (org_id) await send('post', '/v1/orgs/{org_id}/members', { org_id }, { body, key: `${key}-member` });
          return { secret };
        } catch (memberError) {
          // The user exists and the server returns the invitation only once, so it must be shown despite this error.
          return { secret, memberError };
        }
      }}
      result={({ secret, memberError }, { email, org }) => (
        <>
          <InvitationLink email={email} code={secret} />
          {memberError !== undefined && (
            <>
              <Notice tone="warn">{`The user was created, but not added to ${org}:`}</Notice>
              <ErrorNotice error={memberError} />
            </>
          )}
        </>
      )}
    />
  );
}
