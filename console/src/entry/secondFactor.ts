import { useState } from 'preact/hooks';
import { hasCode } from '../api';

/** Adds an authenticator field to a form once the server reports that the user has an authenticator. */
export function useSecondFactor() {
  const [required, setRequired] = useState(false);
  return {
    field: {
      label: 'Authenticator code',
      hint: 'The six digits from your authenticator app.',
      autocomplete: 'one-time-code',
      mono: true,
      required: true,
      hidden: !required,
    },
    /** Handles the failure of a request: reveals the field if the server asks for a code, and rethrows any other error. */
    onError: (error: unknown): undefined => {
      if (required || !hasCode(error, 'step_up_required')) throw error;
      setRequired(true);
      setTimeout(() => document.querySelector<HTMLElement>('input[name=totp]')?.focus());
    },
  };
}
