import type { ComponentChildren } from 'preact';
import { capitalize, Copyable, Notice } from '../ui';

interface Props {
  /** What the secret is, such as "token". */
  name: string;
  /** Null if the server replayed an earlier response, which omits the secret. */
  secret: string | null;
  /** What to do with it. */
  children: ComponentChildren;
}

export function OneTimeSecret({ name, secret, children }: Props) {
  if (secret === null) {
    return (
      <Notice tone="warn">{`An earlier attempt already created the ${name}, and it cannot be shown again. Create a new one.`}</Notice>
    );
  }
  return (
    <>
      <p>{children}</p>
      <div role="group" aria-label={capitalize(name)}>
        <Copyable text={secret} label={`Copy ${name}`} />
      </div>
      <p class="muted">{`The ${name} is shown only once.`}</p>
    </>
  );
}
