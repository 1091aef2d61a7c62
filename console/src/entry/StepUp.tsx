import { queryClient, send, useGet, type Caller } from '../api';
import { callerQuery } from '../api/session';
import { Command, Dialog, Form, Loaded, showDialog } from '../ui';
import { useSecondFactor } from './secondFactor';
import { SsoStepUp } from './SsoStepUp';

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
  const email = queryClient.getQueryData<Caller>(callerQuery.queryKey)?.email;
  return (
    <Dialog title="Confirm your identity" onClose={() => onFinish(false)}>
      <p class="muted">This action requires that you authenticated in the last ten minutes.</p>
      <Loaded query={useGet('/v1/auth/methods', {})}>
        {({ password, provider }) => (
          <>
            {provider && <SsoStepUp provider={provider} onFinish={onFinish} />}
            {password && <PasswordStepUp onFinish={onFinish} />}
            {!provider && !password && (
              <>
                <p>Your account has no password. To set one, open the link that this command prints for an operator.</p>
                <Command words={['vt', 'users', 'invite', email]} />
              </>
            )}
          </>
        )}
      </Loaded>
    </Dialog>
  );
}

function PasswordStepUp({ onFinish }: { onFinish: (confirmed: boolean) => void }) {
  const secondFactor = useSecondFactor();
  return (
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
  );
}
