// Steps on the pages that a user sees before the console itself.
import type { Page } from 'playwright-core';
import type { Login } from '../browser';
import { bootstrapCode, shellStep } from '../installation';

async function choosePassword(page: Page, password: string, submit: string) {
  await page.getByLabel('Password', { exact: true }).fill(password);
  await page.getByLabel('Repeat password').fill(password);
  await page.getByRole('button', { name: submit }).click();
  await page.locator('main#content').waitFor();
}

/** On the first-run page: creates the first operator and org. */
export async function firstRun(page: Page, { email, password }: Login, org: string) {
  await page.getByLabel('Bootstrap code').fill(bootstrapCode());
  await page.getByLabel('Org name').fill(org);
  await page.getByLabel('Email').fill(email);
  await choosePassword(page, password, 'Create operator');
}

/** On an invitation's page: chooses a password, which signs the user in. */
export async function acceptInvitation(page: Page, { password }: Login) {
  await choosePassword(page, password, 'Accept invitation');
}

/** Runs `vt auth login` in a shell and approves it in the browser. */
export async function approveCliLogin(page: Page, signIn?: () => Promise<void>) {
  let announce: (url: string) => void = () => undefined;
  const url = new Promise<string>((resolve) => (announce = resolve));
  const login = shellStep('login', (output) => {
    const found = /^Open (\S+)\n/m.exec(output)?.[1];
    if (found) announce(found);
  });
  const approve = async () => {
    await page.goto(await url);
    await signIn?.();
    await page.getByRole('button', { name: 'Authorize' }).click();
    await page.getByRole('heading', { name: 'Device authorized' }).waitFor();
  };
  await Promise.all([login, approve()]);
}
