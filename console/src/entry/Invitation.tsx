import { useLocation } from 'wouter-preact';
import { send } from '../api';
import { Form, toast } from '../ui';
import { EntryPage } from './EntryPage';
import { linkCode } from './fragment';
import { checkRepeated, NEW_PASSWORD_FIELDS, signInWithNewPassword } from './newPassword';
import { SsoButtons } from './SsoButtons';

export function Invitation() {
  const [, navigate] = useLocation();
  return (
    <EntryPage title="Accept your invitation" description="Choose a password to finish setting up your account.">
      <Form
        fields={{
          token: {
            label: 'Invitation code',
            type: 'password',
            initial: linkCode,
            hidden: linkCode !== '',
            required: true,
            hint: 'Enter the code, or open the invitation link again.',
            codes: ['token_invalid'],
          },
          ...NEW_PASSWORD_FIELDS,
        }}
        submitLabel="Accept invitation"
        onSubmit={async (values) => {
          checkRepeated(values);
          const body = { token: values.token.trim(), password: values.password };
          const { email } = await send('post', '/v1/auth/invitations/accept', {}, { body });
          await signInWithNewPassword(email, values.password);
          toast(`The password for ${email} is set.`);
          navigate('/', { replace: true });
        }}
      />
      {linkCode && <SsoButtons verb="Or sign in with" invitation={linkCode} next="/" />}
    </EntryPage>
  );
}
