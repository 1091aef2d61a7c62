import { useEffect, useState } from 'preact/hooks';
import { Redirect } from 'wouter-preact';
import { hasCode, send, sessionChanged } from '../api';
import { Button, ErrorNotice, Form, Loading } from '../ui';
import { EntryPage } from './EntryPage';
import { linkCode } from './fragment';
import { AUTHENTICATOR_FIELD } from './secondFactor';

async function redeem(totp: string | null) {
  await send('post', '/v1/auth/links/redeem', {}, { body: { code: linkCode, totp } });
  await sessionChanged();
}

/** Redeems a one-time sign-in link. */
export function SignInLink() {
  const [done, setDone] = useState(linkCode === '');
  const [error, setError] = useState<unknown>();
  useEffect(() => {
    if (linkCode) redeem(null).then(() => setDone(true), setError);
  }, []);

  if (done) return <Redirect to="/" replace />;
  if (error === undefined) return <Loading />;
  if (hasCode(error, 'step_up_required')) {
    return (
      <EntryPage title="Sign in">
        <Form
          fields={{ totp: AUTHENTICATOR_FIELD }}
          submitLabel="Sign in"
          onSubmit={({ totp }) => redeem(totp).then(() => setDone(true))}
        />
      </EntryPage>
    );
  }
  return (
    <EntryPage title="This link did not work" description="A sign-in link works once and expires after ten minutes.">
      <ErrorNotice error={error} />
      <Button href="/">Sign in with a password</Button>
    </EntryPage>
  );
}
