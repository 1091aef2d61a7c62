import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { useStore } from '../lib/store';
import { Button } from '../ui';
import { Emulator } from './emulator';
import type { Size } from './protocol';
import { TerminalSession, type Grant, type SessionState } from './session';
import { isOver, SessionNotice, SessionStatus } from './SessionStatus';
import './terminal.css';

interface Props {
  /** Starts a session. It is called when the terminal opens and each time the user reconnects. */
  requestGrant: (size: Size) => Promise<Grant>;
  /** Shown in the status bar. */
  children?: ComponentChildren;
}

/** A terminal with its session, status bar and reconnect button. Leaving the page ends the session. */
export function TerminalView({ requestGrant, children }: Props) {
  const [emulator, setEmulator] = useState<Emulator>();
  const [state, setState] = useState<SessionState>({ status: 'connecting' });
  const [attempt, setAttempt] = useState(0);
  const session = useRef<TerminalSession>();
  const screen = useRef<HTMLDivElement>(null);
  const statusBar = useRef<HTMLDivElement>(null);
  const latestRequest = useRef(requestGrant);
  latestRequest.current = requestGrant;

  useEffect(() => {
    let created: Emulator | undefined;
    Emulator.loadEngine()
      .then((engine) => {
        if (!screen.current) return;
        created = new Emulator(engine, screen.current, {
          input: (text) => session.current?.input(text),
          resize: () => session.current?.resize(),
          leave: () => statusBar.current?.focus(),
        });
        setEmulator(created);
      })
      .catch((error: unknown) => setState({ status: 'failed', error }));
    return () => created?.dispose();
  }, []);

  useEffect(() => {
    if (!emulator) return;
    const started = (session.current = new TerminalSession(emulator));
    const unsubscribe = started.state.subscribe(setState);
    const close = () => started.close();
    setState(started.state.get());
    emulator.startSession();
    void started.run((size) => latestRequest.current(size));
    addEventListener('pagehide', close);
    return () => {
      removeEventListener('pagehide', close);
      unsubscribe();
      close();
    };
  }, [emulator, attempt]);

  return (
    <div class="terminal">
      <SessionNotice state={state} />
      <div class="terminal-window">
        <div class="terminal-screen" ref={screen} aria-describedby="terminal-keys" />
        {emulator && <ScreenText emulator={emulator} />}
        <div class="terminal-bar" ref={statusBar} tabIndex={-1}>
          <SessionStatus state={state} />
          {isOver(state) && (
            <Button small variant="primary" onClick={() => (emulator ? setAttempt(attempt + 1) : location.reload())}>
              Reconnect
            </Button>
          )}
          <span class="muted">{children}</span>
          <span class="muted terminal-keys" id="terminal-keys">
            <kbd>Ctrl ]</kbd> leaves the terminal
          </span>
        </div>
      </div>
    </div>
  );
}

/** The canvas as text. Screen readers announce the lines that change. */
function ScreenText({ emulator }: { emulator: Emulator }) {
  return (
    <div class="visually-hidden terminal-text" role="log" aria-label="Terminal screen">
      {useStore(emulator.lines).map(({ number, text }) => (
        <div key={number}>{text}</div>
      ))}
    </div>
  );
}
