import { useState } from 'preact/hooks';
import { useGet } from '../api';
import { Button, ErrorNotice } from '../ui';
import { goToProvider, type SsoRequest } from './sso';

/** A button for each identity provider. */
export function SsoButtons({ verb, ...request }: { verb: string } & Omit<SsoRequest, 'provider'>) {
  const [error, setError] = useState<unknown>();
  return (
    <>
      {useGet('/v1/auth/sso', {}).data?.providers.map((provider) => (
        <Button
          key={provider}
          onClick={() => void goToProvider({ provider, ...request }).catch(setError)}
        >{`${verb} ${provider}`}</Button>
      ))}
      {error !== undefined && <ErrorNotice error={error} />}
    </>
  );
}
