import { send } from '../../api';
import { checkRepeated, NEW_PASSWORD_FIELDS } from '../../entry/newPassword';
import { AUTHENTICATOR_FIELD } from '../../entry/secondFactor';
import { Action } from '../../ui';

export function ChangePassword({ hasAuthenticator }: { hasAuthenticator: boolean }) {
  return (
    <Action
      label="Change password"
      fields={{
        current_password: {
          label: 'Current password',
          type: 'password',
          autocomplete: 'current-password',
          required: true,
          codes: hasAuthenticator ? [] : ['invalid_credentials'],
        },
        password: { ...NEW_PASSWORD_FIELDS.password, label: 'New password', path: '/new_password' },
        repeated: NEW_PASSWORD_FIELDS.repeated,
        totp: { ...AUTHENTICATOR_FIELD, hidden: !hasAuthenticator },
      }}
      run={(values) => {
        checkRepeated(values);
        const body = {
          current_password: values.current_password,
          new_password: values.password,
          totp: values.totp || null,
        };
        return send('post', '/v1/auth/password', {}, { body });
      }}
    />
  );
}
