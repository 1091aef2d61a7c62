import { useEffect, useState } from 'preact/hooks';
import { hasCode } from '../api';

export const AUTHENTICATOR_FIELD = {
  label: 'Authenticator code',
  hint: 'The six digits from your authenticator app.',
  autocomplete: 'one-time-code',
  mono: true,
  required: true,
};

/** Adds a `totp` field to a form once the server reports that the user has an authenticator. */
export function useSecondFactor() {
  const [required, setRequired] = useState(false);
  useEffect(() => {
    if (required) document.querySelector<HTMLElement>('input[name=totp]')?.focus();
  }, [required]);
  return {
    field: { ...AUTHENTICATOR_FIELD, hidden: !required },
    /** Handles the failure of a request: reveals the field if the server asks for a code, and rethrows any other error. */
    onError: (error: unknown): undefined => {
      if (required || !hasCode(error, 'step_up_required')) throw error;
      setRequired(true);
    },
  };
}
