import { invalidField, send, sessionChanged } from '../api';

/** The fields with which a user chooses a password. */
export const NEW_PASSWORD_FIELDS = {
  password: {
    label: 'Password',
    type: 'password',
    autocomplete: 'new-password',
    required: true,
    hint: 'At least 12 characters.',
  },
  repeated: { label: 'Repeat password', type: 'password', autocomplete: 'new-password', required: true },
} as const;

export function checkRepeated({ password, repeated }: { password: string; repeated: string }) {
  if (password !== repeated) throw invalidField('/repeated', 'the passwords do not match');
}

/**
 * Signs in with a password that was just set. The code that allowed setting it is used up, so after a failure (the user
 * has an authenticator, for example) the sign-in form takes over, not the form that asked for the code.
 */
export async function signInWithNewPassword(email: string, password: string) {
  await send('post', '/v1/auth/login', {}, { body: { email, password } }).catch(() => undefined);
  await sessionChanged();
}
