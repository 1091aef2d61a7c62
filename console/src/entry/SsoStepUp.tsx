import { useEffect, useState } from 'preact/hooks';
import { send, type Schema } from '../api';
import { ErrorNotice, Loading } from '../ui';
import { answers, codeOf, startFlow, STEP_UP_CHANNEL } from './sso';

/** Authenticates at the provider in a new tab, so that the form that needs it keeps its content. */
export function SsoStepUp({ provider, onFinish }: { provider: string; onFinish: (confirmed: boolean) => void }) {
  const [flow, setFlow] = useState<Schema<'SsoFlow'>>();
  const [error, setError] = useState<unknown>();
  useEffect(() => void startFlow(provider, true).then(setFlow, setError), [provider]);
  useEffect(() => {
    async function confirm(response: URL) {
      if (!flow || !answers(response, flow)) return;
      await send('post', '/v1/auth/sso/step-up', {}, { body: { provider, flow: flow.flow, code: codeOf(response) } });
      onFinish(true);
    }
    const channel = new BroadcastChannel(STEP_UP_CHANNEL);
    channel.onmessage = ({ data }) => confirm(new URL(String(data))).catch(setError);
    return () => channel.close();
  }, [flow, provider, onFinish]);
  return (
    <>
      {error === undefined ? !flow && <Loading /> : <ErrorNotice error={error} />}
      {flow && (
        <a class="button primary" href={flow.url} target="_blank" rel="noreferrer">{`Confirm with ${provider}`}</a>
      )}
    </>
  );
}
