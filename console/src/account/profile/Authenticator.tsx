import { generate } from 'lean-qr/nano';
import { useState } from 'preact/hooks';
import { send, type Result } from '../../api';
import { AUTHENTICATOR_FIELD } from '../../entry/secondFactor';
import { Action, ActionDialog, Button, Copyable, Dialog, ErrorNotice, Section, showDialog, Status } from '../../ui';
import './qr.css';

export function Authenticator({ enabled }: { enabled: boolean }) {
  return (
    <Section
      title="Two-factor authentication"
      description={
        enabled
          ? 'Signing in requires a code from your authenticator app.'
          : 'Require a code from an authenticator app (TOTP) in addition to your password.'
      }
      actions={
        <>
          <Status value={enabled ? 'active' : 'off'} />
          {enabled ? (
            <Action
              danger
              label="Remove authenticator"
              description="Your password alone is then enough to sign in."
              run={() => send('post', '/v1/auth/totp/remove', {})}
            />
          ) : (
            <Enrol />
          )}
        </>
      }
    />
  );
}

function Enrol() {
  const [secret, setSecret] = useState<Result<'post', '/v1/auth/totp'>>();
  const start = () =>
    send('post', '/v1/auth/totp', {}).then(setSecret, (error: unknown) =>
      showDialog((close) => (
        <Dialog title="Could not set up an authenticator" onClose={close}>
          <ErrorNotice error={error} />
        </Dialog>
      )),
    );
  return (
    <>
      <Button onClick={() => void start()}>Set up authenticator</Button>
      {secret && (
        <ActionDialog
          title="Set up authenticator"
          submitLabel="Confirm"
          description={
            <div class="stack tight">
              <p>
                Scan this code with your authenticator app, enter the key, or{' '}
                <a href={secret.uri}>open it in an app on this device</a>. Confirming signs you out of your other
                browsers.
              </p>
              <canvas
                class="qr"
                role="img"
                aria-label="QR code of the key"
                ref={(canvas) => {
                  if (canvas) generate(secret.uri).toCanvas(canvas);
                }}
              />
              <Copyable text={secret.secret} label="Copy key" />
            </div>
          }
          fields={{ code: { ...AUTHENTICATOR_FIELD, codes: ['invalid_credentials'] } }}
          run={(body) => send('post', '/v1/auth/totp/confirm', {}, { body })}
          onClose={() => setSecret(undefined)}
        />
      )}
    </>
  );
}
