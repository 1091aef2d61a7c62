import { defineConfig, type ProxyOptions } from 'vite';

const target = process.env.VT_SERVER ?? 'http://127.0.0.1:8440';

// The server accepts a session's writes only if Origin matches Host, so the proxy leaves both headers unchanged.
const api: ProxyOptions = {
  target,
  ws: true,
  configure: (proxy) =>
    proxy.on('proxyRes', (upstream, _request, response) => upstream.on('error', () => response.destroy())),
};
const proxy = { '/v1': api, '/readyz': api };

export default defineConfig({
  cacheDir: 'target/vite',
  // The content security policy forbids data: URLs and inline scripts.
  build: {
    target: 'es2022',
    assetsInlineLimit: 0,
    manifest: true,
    // tools/check-size.ts enforces the budget; only the terminal's chunk is large.
    chunkSizeWarningLimit: 1000,
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
  },
  server: { fs: { allow: ['.', '../docs/reference'] }, host: '127.0.0.1', proxy },
  preview: { host: '127.0.0.1', proxy },
});
