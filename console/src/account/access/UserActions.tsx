import { send, type Schema } from '../../api';
import { Action } from '../../ui';
import { InvitationLink } from './Invite';

export function UserActions({ user }: { user: Schema<'User'> }) {
  const { email, operator } = user;
  const path = { user_id: user.id };
  return (
    <>
      <Action
        small
        label="Edit"
        title={`Edit ${email}`}
        submitLabel="Save"
        fields={{
          email: { label: 'Email', type: 'email', required: true, initial: email, codes: ['name_taken'] },
          display_name: { label: 'Name', initial: user.display_name, required: user.display_name !== '' },
        }}
        command={(values) => [
          'vt',
          'users',
          'update',
          email,
          '--email',
          values.email,
          values.display_name && ['--name', values.display_name],
        ]}
        run={(values, key) =>
          send('patch', '/v1/users/{user_id}', path, {
            body: { email: values.email, display_name: values.display_name || undefined },
            key,
          })
        }
      />
      <Action
        small
        label="New invitation"
        title={`Invite ${email} again`}
        submitLabel="Create invitation"
        description="The new link replaces the previous one. It also lets a user reset a forgotten password."
        fields={{ forget_authenticator: { label: 'Remove their authenticator when they accept', type: 'checkbox' } }}
        command={(body) =>
          body.forget_authenticator
            ? ['vt', 'api', 'POST', `/v1/users/${user.id}/invite`, '--data', JSON.stringify(body)]
            : ['vt', 'users', 'invite', email]
        }
        run={(body, key) => send('post', '/v1/users/{user_id}/invite', path, { body, key })}
        result={({ secret }) => <InvitationLink email={email} code={secret} />}
      />
      <Action
        small
        label={operator ? 'Revoke operator' : 'Make operator'}
        description={`${email} ${operator ? 'can no longer' : 'can then'} manage nodes, VMs, users and the configuration.`}
        danger={operator}
        command={() => ['vt', 'users', 'update', email, `--operator=${!operator}`]}
        run={(_, key) => send('post', '/v1/users/{user_id}/operator', path, { body: { operator: !operator }, key })}
      />
      {user.disabled ? (
        <Action
          small
          label="Enable"
          title={`Enable ${email}`}
          description="The user can sign in again."
          command={() => ['vt', 'users', 'enable', email]}
          run={(_, key) => send('post', '/v1/users/{user_id}/enable', path, { key })}
        />
      ) : (
        <Action
          small
          danger
          label="Disable"
          title={`Disable ${email}`}
          description="Their sessions and tokens stop working immediately."
          fields={{ reason: { label: 'Reason', hint: 'Recorded in the audit log.' } }}
          command={({ reason }) => ['vt', 'users', 'disable', email, reason && ['--reason', reason]]}
          run={({ reason }, key) =>
            send('post', '/v1/users/{user_id}/disable', path, { body: { reason: reason || null }, key })
          }
        />
      )}
    </>
  );
}
