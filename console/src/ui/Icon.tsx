const circle = (x: number, y: number, r: number) =>
  `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;

/** Outlines on a grid of 16 by 16. */
const PATHS = {
  alert: 'M8 2 1.5 13.5h13zM8 6.5v3M8 11.5v.1',
  apps: 'M8 1.5 14 4.5v7L8 14.5 2 11.5v-7zM2 4.5l6 3 6-3M8 7.5v7',
  book: 'M8 4C6.5 2.7 4 2.5 2 3v10c2-.5 4.5-.3 6 1 1.5-1.3 4-1.5 6-1V3c-2-.5-4.5-.3-6 1v10',
  check: 'm3 8.5 3.5 3.5L13 4.5',
  chevrons: 'm5 6 3-3 3 3M5 10l3 3 3-3',
  clock: `${circle(8, 8, 6)}M8 4.5V8l2.5 1.5`,
  close: 'm4 4 8 8M12 4l-8 8',
  copy: 'M5.5 5.5h8v8h-8zM10.5 3V2.5h-8v8H3',
  disk: 'M2.5 4c0-2.7 11-2.7 11 0s-11 2.7-11 0v8c0 2.7 11 2.7 11 0V4M2.5 8c0 2.7 11 2.7 11 0',
  download: 'M8 2v8M4.5 7 8 10.5 11.5 7M2.5 13.5h11',
  external: 'M9.5 2.5h4v4M13.5 2.5l-6 6M11.5 9.5v4h-9v-9h4',
  globe: `${circle(8, 8, 6)}M2 8h12M8 2c-3.3 3.3-3.3 8.7 0 12 3.3-3.3 3.3-8.7 0-12`,
  home: 'M2.5 7 8 2l5.5 5v6.5h-3.7v-4H6.2v4H2.5z',
  key: `${circle(5, 11, 2.8)}M7 9l6.5-6.5M11 5l2 2`,
  layers: 'M8 2 1.5 5.5 8 9l6.5-3.5zM1.5 10 8 13.5l6.5-3.5',
  list: 'M5.5 4h8M5.5 8h8M5.5 12h8M2.5 4h.1M2.5 8h.1M2.5 12h.1',
  menu: 'M2.5 4h11M2.5 8h11M2.5 12h11',
  moon: 'M13.5 9.5A6 6 0 1 1 6.5 2.3a5.5 5.5 0 0 0 7 7.2',
  network: 'M6 2h4v3.5H6zM1.5 10.5h4V14h-4zM10.5 10.5h4V14h-4zM8 5.5V8M3.5 10.5V8h9v2.5',
  node: 'M4 4h8v8H4zM6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5',
  plus: 'M8 3v10M3 8h10',
  search: `${circle(7, 7, 4.5)}M10.5 10.5 14 14`,
  server: 'M2 2.5h12V7H2zM2 9h12v4.5H2zM4.5 4.7h.1M4.5 11.2h.1',
  settings: `M2 4.5h6.5M12.5 4.5H14M2 11.5h1.5M7.5 11.5H14${circle(10.5, 4.5, 2)}${circle(5.5, 11.5, 2)}`,
  shield: 'M8 1.5 2.5 3.5V8c0 3 2.3 5.3 5.5 6.5 3.2-1.2 5.5-3.5 5.5-6.5V3.5z',
  signOut: 'M6 2.5H2.5v11H6M6.5 8H14M11 5l3 3-3 3',
  sun: `${circle(8, 8, 2.7)}M8 1.5v1M8 13.5v1M1.5 8h1M13.5 8h1M3.4 3.4l.7.7M11.9 11.9l.7.7M3.4 12.6l.7-.7M11.9 4.1l.7-.7`,
  terminal: 'm2.5 4 4 4-4 4M8.5 12.5h5',
  user: `${circle(8, 5, 2.8)}M2.5 14c.7-5 10.3-5 11 0`,
  users: `${circle(6, 5, 2.5)}M1.5 13.5c.5-4.7 8.5-4.7 9 0M10.7 2.7c2.4.8 2.4 3.8 0 4.6M12.5 10.3c1.2.6 1.8 1.7 2 3.2`,
  vm: 'M1.5 2.5h13V11h-13zM5.5 13.5h5M8 11v2.5',
};

export type IconName = keyof typeof PATHS;

export function Icon({ name }: { name: IconName }) {
  return (
    <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
      <path d={PATHS[name]} />
    </svg>
  );
}
