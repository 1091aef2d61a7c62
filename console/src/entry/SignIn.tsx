import { send, sessionChanged } from '../api';
import { Form } from '../ui';
import { EntryPage } from './EntryPage';
import { useSecondFactor } from './secondFactor';
import { SsoButtons } from './SsoButtons';

export function SignIn({ sessionEnded }: { sessionEnded: boolean }) {
  const secondFactor = useSecondFactor();
  return (
    <EntryPage
      title="Sign in"
      description={sessionEnded && 'Your session has ended: it expired, was revoked, or your role changed.'}
      footer={
        <>
          No password? Run <code>vt dashboard</code> for a sign-in link, or ask an operator for an invitation.
        </>
      }
    >
      <SsoButtons verb="Sign in with" next={location.pathname + location.search} />
      <Form
        fields={{
          email: { label: 'Email', type: 'email', autocomplete: 'username', required: true },
          password: { label: 'Password', type: 'password', autocomplete: 'current-password', required: true },
          totp: secondFactor.field,
        }}
        submitLabel="Sign in"
        onSubmit={({ email, password, totp }) =>
          send('post', '/v1/auth/login', {}, { body: { email, password, totp: totp || null } }).then(
            sessionChanged,
            secondFactor.onError,
          )
        }
      />
    </EntryPage>
  );
}
