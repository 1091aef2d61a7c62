import { send } from '../../api';
import { Action } from '../../ui';

export function RevokeToken({ id, title }: { id: string; title: string }) {
  return (
    <Action
      small
      danger
      label="Revoke"
      title={title}
      description="It stops working immediately."
      command={() => ['vt', 'auth', 'tokens', 'revoke', id]}
      run={(_, key) => send('delete', '/v1/auth/tokens/{token_id}', { token_id: id }, { key })}
    />
  );
}
