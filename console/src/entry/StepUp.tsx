import { send } from '../api';
import { Dialog, Form, showDialog } from '../ui';
import { useSecondFactor } from './secondFactor';

let pending: Promise<boolean> | undefined;

/** Asks the user to authenticate again. Concurrent requests share one prompt. */
export function promptStepUp(): Promise<boolean> {
  return (pending ??= new Promise((resolve) =>
    showDialog((close) => (
      <StepUp
        onFinish={(confirmed) => {
          pending = undefined;
          close();
          resolve(confirmed);
        }}
      />
    )),
  ));
}

function StepUp({ onFinish }: { onFinish: (confirmed: boolean) => void }) {
  const secondFactor = useSecondFactor();
  return (
    <Dialog title="Confirm your identity" onClose={() => onFinish(false)}>
      <p class="muted">This action requires that you entered your password in the last ten minutes.</p>
      <Form
        fields={{
          password: { label: 'Password', type: 'password', autocomplete: 'current-password', required: true },
          totp: secondFactor.field,
        }}
        submitLabel="Confirm"
        onCancel={() => onFinish(false)}
        onSubmit={({ password, totp }) =>
          send('post', '/v1/auth/step-up', {}, { body: { password, totp: totp || null } }).then(
            () => onFinish(true),
            secondFactor.onError,
          )
        }
      />
    </Dialog>
  );
}
