import { useEffect, useRef, useState } from 'preact/hooks';
import { Button } from '../ui';
import { Display } from './display';
import { displayGrant } from './grants';
import type { SessionState } from './session';
import { isOver, SessionNotice, SessionStatus } from './SessionStatus';
import './terminal.css';

/** The graphical console of a VM, with its status bar. Leaving the page ends the session. */
export function DisplayView({ vmId }: { vmId: string }) {
  const [state, setState] = useState<SessionState>({ status: 'connecting' });
  const [attempt, setAttempt] = useState(0);
  const display = useRef<Display>();
  const screen = useRef<HTMLDivElement>(null);
  const statusBar = useRef<HTMLDivElement>(null);

  useEffect(() => {
    if (!screen.current) return;
    const opened = (display.current = new Display(screen.current));
    const unsubscribe = opened.session.state.subscribe(setState);
    const close = () => opened.close();
    setState(opened.session.state.get());
    void opened.session.run(() => displayGrant(vmId)).then(close);
    addEventListener('pagehide', close);
    return () => {
      removeEventListener('pagehide', close);
      unsubscribe();
      close();
    };
  }, [vmId, attempt]);

  /** The guest receives every other key, including Tab. */
  const leaveOnShortcut = (event: KeyboardEvent) => {
    if (!event.ctrlKey || event.key !== ']') return;
    event.stopPropagation();
    statusBar.current?.focus();
  };

  const connected = state.status === 'connected';
  return (
    <div class="terminal">
      <SessionNotice state={state} />
      <div class="terminal-window">
        <div
          class="display-screen"
          ref={screen}
          role="application"
          aria-label="Screen of the VM"
          aria-describedby="display-keys"
          onKeyDownCapture={leaveOnShortcut}
        />
        <div class="terminal-bar" ref={statusBar} tabIndex={-1}>
          <SessionStatus state={state} />
          {isOver(state) && (
            <Button small variant="primary" onClick={() => setAttempt(attempt + 1)}>
              Reconnect
            </Button>
          )}
          {connected && (
            <>
              <Button small onClick={() => display.current?.focus()}>
                Use keyboard
              </Button>
              <Button small onClick={() => display.current?.sendCtrlAltDel()}>
                Send Ctrl-Alt-Del
              </Button>
              <Button
                small
                onClick={() => void screen.current?.requestFullscreen().then(() => display.current?.focus())}
              >
                Full screen
              </Button>
            </>
          )}
          <span class="muted terminal-keys" id="display-keys">
            <kbd>Ctrl ]</kbd> leaves the screen
          </span>
        </div>
      </div>
    </div>
  );
}
