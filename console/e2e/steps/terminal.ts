// Steps that use the console's terminals. They read the screen from the text that assistive technology gets.
import type { Page } from 'playwright-core';

const screen = (page: Page) => page.getByRole('log', { name: 'Terminal screen' });
const lines = (page: Page) => screen(page).locator('div');

/** Waits for a line of the screen. A failure reports what the terminal showed instead. */
async function expectLine(
  page: Page,
  text: string | RegExp,
  state: 'attached' | 'detached' = 'attached',
  among = lines(page),
) {
  try {
    await among.filter({ hasText: text }).first().waitFor({ state });
  } catch (cause) {
    const shown = await page.locator('main').innerText();
    throw new Error(`no line ${String(text)} was ${state}; the page shows:\n${shown}`, { cause });
  }
}

async function awaitPrompt(page: Page) {
  await expectLine(page, /[#$>]$/, 'attached', lines(page).last());
  await page.getByRole('textbox', { name: 'Terminal input' }).first().focus();
}

async function enter(page: Page, line: string) {
  await page.keyboard.type(line);
  await page.keyboard.press('Enter');
}

/** On an open instance shell: edits a file in vi, and checks the screen and the saved file. */
export async function runFullScreenProgram(page: Page) {
  await awaitPrompt(page);
  await enter(page, 'rm -f /tmp/note; busybox vi /tmp/note');
  await expectLine(page, /^~$/);
  await expectLine(page, 'rm -f /tmp/note', 'detached');
  await page.keyboard.type('iwritten in vi');
  await expectLine(page, /^written in vi$/);
  await page.keyboard.press('Escape');
  await expectLine(page, /^- \/tmp\/note \[Modified\]/);
  await enter(page, ':wq');
  await expectLine(page, /^~$/, 'detached');
  await enter(page, 'echo "saved: $(busybox cat /tmp/note)"');
  await expectLine(page, /^saved: written in vi$/);
}

/**
 * Opens the CLI page unless it is open, runs a command line and waits for a line of output that matches. Commands
 * default to the org's first environment. The user must have entered the password within the last 10 minutes.
 */
export async function runInBrowserCli(page: Page, commandLine: string, expected: string | RegExp) {
  if (new URL(page.url()).pathname !== '/terminal/cli') await page.goto('/terminal/cli');
  await awaitPrompt(page);
  await enter(page, 'clear');
  await lines(page).nth(1).waitFor({ state: 'detached' });
  await enter(page, commandLine);
  // The first line echoes the command, which must not count as its output.
  await expectLine(page, expected, 'attached', screen(page).locator('div:not(:first-child)'));
  await awaitPrompt(page);
}

/** On an open VM console that shows a shell: runs a command, exits, and reconnects. */
export async function useVmConsole(page: Page) {
  await awaitPrompt(page);
  await enter(page, 'echo "answer: $((6 * 7))"');
  await expectLine(page, /^answer: 42$/);
  await enter(page, 'exit 3');
  await page.getByText('The process exited with code 3.').waitFor();
  await page.getByRole('button', { name: 'Reconnect' }).click();
  await page
    .getByRole('status', { name: 'Session' })
    .getByText(/^connected$/i)
    .waitFor();
  await enter(page, 'echo "again: $((6 * 8))"');
  await expectLine(page, /^again: 48$/);
}
