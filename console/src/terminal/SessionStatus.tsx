import { ErrorNotice, Notice, Status, type Tone } from '../ui';
import type { SessionState } from './session';

const TONES: Record<SessionState['status'], Tone> = {
  connecting: 'info',
  connected: 'good',
  reconnecting: 'warn',
  ended: 'neutral',
  failed: 'bad',
};

export const isOver = ({ status }: SessionState) => status === 'ended' || status === 'failed';

export function SessionStatus({ state }: { state: SessionState }) {
  return (
    <span role="status" aria-label="Session">
      <Status value={state.status} tone={TONES[state.status]} />
    </span>
  );
}

/** Explains why a session is over. */
export function SessionNotice({ state }: { state: SessionState }) {
  if (state.status === 'failed') return <ErrorNotice error={state.error} />;
  return state.status === 'ended' ? <Notice>{state.message}</Notice> : null;
}
