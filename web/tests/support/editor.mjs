// The editors of exercises and scenarios, as a user works with them.

import { readFileSync } from 'node:fs';
import { drawn } from './browser.mjs';

/** @param {import('playwright-core').Page} page */
export function editorOf(page) {
  const field = page.locator('.cm-content');
  return {
    field,
    /** The lines that are drawn, which are all lines of a short scenario. */
    async text() {
      await page.locator('.cm-content[aria-label]').waitFor();
      await drawn(page);
      return (await page.locator('.cm-line').allTextContents()).join('\n');
    },
    /** The whole file, with its closed sections. */
    async code() {
      // The button saves the code as it was last drawn.
      await drawn(page);
      const save = page.getByRole('button', { name: 'Save the file' });
      const [file] = await Promise.all([page.waitForEvent('download'), save.dispatchEvent('click')]);
      return readFileSync(await file.path(), 'utf8');
    },
    /** Pastes a file over the code. @param {string} code */
    async fill(code) {
      await page.locator('.cm-content[aria-label]').press('ControlOrMeta+a');
      await field.evaluate((it, text) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData('text/plain', text);
        it.dispatchEvent(new window.ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
      }, code);
      await field.press('ControlOrMeta+Home');
    },
  };
}
