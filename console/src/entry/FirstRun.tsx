import { send } from '../api';
import { Form } from '../ui';
import { EntryPage } from './EntryPage';
import { checkRepeated, NEW_PASSWORD_FIELDS, signInWithNewPassword } from './newPassword';

export function FirstRun() {
  return (
    <EntryPage title="Set up your cluster" description="Create the first operator and the org that will own your apps.">
      <Form
        fields={{
          code: {
            label: 'Bootstrap code',
            type: 'password',
            required: true,
            hint: "The content of the file bootstrap-code in the server's data directory.",
            codes: ['token_invalid'],
          },
          org_name: { label: 'Org name', required: true, placeholder: 'acme' },
          email: { label: 'Email', type: 'email', autocomplete: 'username', required: true },
          ...NEW_PASSWORD_FIELDS,
        }}
        submitLabel="Create operator"
        onSubmit={async (values) => {
          checkRepeated(values);
          const { code, org_name, email, password } = values;
          await send('post', '/v1/bootstrap', {}, { body: { code: code.trim(), org_name, email, password } });
          await signInWithNewPassword(email, password);
        }}
      />
    </EntryPage>
  );
}
