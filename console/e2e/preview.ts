import { fileURLToPath } from 'node:url';
import { preview } from 'vite';
import { launchBrowser, openPage, signIn, type Login } from './browser';
import type { Page } from 'playwright-core';

/**
 * Serves console/dist on a free port, with the API proxied to `VT_SERVER`, and runs `visit` in a signed-in browser.
 * Rejects if the page reports an error.
 */
export async function withPreview(login: Login | undefined, visit: (page: Page) => Promise<void>) {
  const server = await preview({
    root: fileURLToPath(new URL('..', import.meta.url)),
    preview: { port: 0 },
    logLevel: 'silent',
  });
  const browser = await launchBrowser();
  try {
    const { page, errors } = await openPage(browser, server.resolvedUrls?.local[0] ?? '');
    try {
      if (login) await signIn(page, login);
      await visit(page);
    } finally {
      errors.forEach((error) => console.error(error));
    }
    if (errors.length > 0) throw new Error('the page reported errors');
  } finally {
    await browser.close();
    await server.close();
  }
}

/** Reads the credentials from `VT_CONSOLE_EMAIL` and `VT_CONSOLE_PASSWORD`. */
export function loginFromEnvironment(): Login {
  const { VT_CONSOLE_EMAIL: email, VT_CONSOLE_PASSWORD: password } = process.env;
  if (!email || !password) throw new Error('set VT_CONSOLE_EMAIL and VT_CONSOLE_PASSWORD');
  return { email, password };
}
