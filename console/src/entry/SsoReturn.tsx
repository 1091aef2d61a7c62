import { useEffect, useState } from 'preact/hooks';
import { Button, ErrorNotice, Loading } from '../ui';
import { EntryPage } from './EntryPage';
import { finishFlow, goToProvider, STEP_UP_CHANNEL } from './sso';

/** Returns whether the response was passed to another tab. */
async function proceed(provider: string): Promise<boolean> {
  const url = new URL(location.href);
  history.replaceState(null, '', url.pathname);
  if (!url.searchParams.has('state')) {
    const device = url.searchParams.get('device');
    const next = device === null ? '/' : `/device?code=${encodeURIComponent(device)}`;
    await goToProvider({ provider, next, reauthenticate: device !== null });
    return false;
  }
  const next = await finishFlow(url);
  if (next) location.replace(location.origin + next);
  else new BroadcastChannel(STEP_UP_CHANNEL).postMessage(url.href);
  return !next;
}

/** The redirect URI of a provider. Opened without a response, it starts a sign-in. */
export function SsoReturn({ params: { provider } }: { params: { provider: string } }) {
  const [passedOn, setPassedOn] = useState(false);
  const [error, setError] = useState<unknown>();
  useEffect(() => void proceed(provider).then(setPassedOn, setError), [provider]);
  if (!passedOn && error === undefined) return <Loading />;
  return (
    <EntryPage title={passedOn ? 'Continue in your other tab' : 'Sign-in failed'}>
      {!passedOn && <ErrorNotice error={error} />}
      <Button href="/">Go to the console</Button>
    </EntryPage>
  );
}
