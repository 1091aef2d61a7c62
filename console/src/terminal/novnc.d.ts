// The part of noVNC's interface that the console uses. The package has no types of its own.
declare module '@novnc/novnc' {
  export default class RFB extends EventTarget {
    /** `channel` must have the properties of a WebSocket. */
    constructor(target: HTMLElement, channel: object);
    scaleViewport: boolean;
    background: string;
    disconnect(): void;
    focus(options?: FocusOptions): void;
    sendCtrlAltDel(): void;
  }
}
